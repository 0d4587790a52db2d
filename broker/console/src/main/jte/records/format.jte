@param String part
<label>Format of the ${part}<select name="${part}-format">
  <option value="TEXT">Text</option>
  <option value="SCHEMA">JSON, encoded by its schema</option>
  <option value="HEX">Hex</option>
  <option value="EMPTY">Empty</option>
  <option value="NULL">Null</option>
</select></label>
