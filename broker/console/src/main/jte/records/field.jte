@import io.tidemark.broker.console.records.FieldText
@import io.tidemark.broker.console.web.Formats
@param String title
@param FieldText field
@param int maxChars
<h2>${Formats.name(title)} <span class="badge">${field.size() < 0 ? "null" : field.format() + " · " + Formats.bytes(field.size())}</span></h2>
@if(!field.problem().isEmpty())<p class="note warn">Not decoded: ${Formats.name(field.problem())}</p>@endif
@if(!field.text().isEmpty())<pre>${field.lines(maxChars)}</pre>@endif
