@import io.tidemark.broker.console.records.FieldFormat
@param String label
@param String name
@param FieldFormat selected
<label class="check option">${label}<select name="${name}">
  @for(FieldFormat each : FieldFormat.values())
    @if(each == FieldFormat.AUTOMATIC)<option value="">${each.label()}</option>@else<option value="${each.parameter()}" selected="${each == selected}">${each.label()}</option>@endif
  @endfor
</select></label>
