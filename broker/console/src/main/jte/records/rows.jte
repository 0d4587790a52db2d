@import io.tidemark.broker.console.records.RecordListPages.RecordRows
@import io.tidemark.broker.console.web.Formats
@param RecordRows rows
@if(!rows.records().isEmpty() || !rows.notes().isEmpty())
  <tbody>
    @for(var record : rows.records())
      <tr>
        <td><a href="${rows.details(record).url()}">${record.timestamp() < 0 ? "No timestamp" : Formats.time(record.timestamp())}</a></td>
        <td class="number">${record.partition()}</td>
        <td class="number"><a href="${rows.details(record).url()}" tabindex="-1">${record.offset()}</a></td>
        <td class="mono wrap">@template.records.cell(record.key())</td>
        <td class="mono wrap">@template.records.cell(record.value())</td>
      </tr>
    @endfor
    @for(String note : rows.notes())<tr><td class="note warn wrap" colspan="5">${note}</td></tr>@endfor
  </tbody>
@endif
