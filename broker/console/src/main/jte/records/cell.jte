@import io.tidemark.broker.console.records.FieldText
@param FieldText field
@if(field.size() == 0 && field.text().isEmpty())<span class="badge">empty</span>@elseif(!field.format().equals("text"))<span class="badge">${field.format()}</span> @endif@if(field.isTooLargeToDecode())<span class="badge warn">too large to decode</span> @endif<span class="${field.isPreviewJson() ? "verbatim json" : "verbatim"}">${field.preview()}</span>
