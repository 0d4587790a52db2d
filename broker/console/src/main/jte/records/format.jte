@import io.tidemark.broker.console.records.InputFormat
@param String part
@param InputFormat selected
<label>Format of the ${part}<select name="${part}-format">
  @for(InputFormat each : InputFormat.values())
    <option value="${each.name()}" selected="${each == selected}">${each.label()}</option>
  @endfor
</select></label>
