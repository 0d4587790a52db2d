@import io.tidemark.broker.console.records.FieldText
@import io.tidemark.broker.console.web.Formats
@param String title
@param FieldText field
@param int maxChars
@param boolean mayIndent
<h2>${Formats.name(title)} <span class="badge">${field.size() < 0 ? "null" : field.format() + " · " + Formats.bytes(field.size())}</span>@if(field.isIndented(maxChars, mayIndent)) <span class="badge">indented</span>@endif</h2>
@if(!field.problem().isEmpty())<p class="note warn">Not decoded: ${Formats.name(field.problem())}</p>@endif
@if(!field.text().isEmpty())<pre><span class="${mayIndent && field.isJson(maxChars) ? "verbatim json" : "verbatim"}">${field.lines(maxChars, mayIndent)}</span></pre>@endif
