@param String command
<dl class="facts">
  <dt>Preview</dt><dd><pre class="command">${command} --dry-run</pre></dd>
  <dt>Restore</dt><dd><pre class="command">${command}</pre></dd>
</dl>
