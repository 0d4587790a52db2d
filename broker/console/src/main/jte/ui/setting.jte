@import io.tidemark.common.admin.configs.SettingText
@import io.tidemark.common.admin.text.ConsoleText
@import org.apache.kafka.clients.admin.ConfigEntry
@param ConfigEntry entry
<%-- The value of a setting: its meaning, and beside that the exact number. --%>
!{String meaning = SettingText.of(entry);}
@if(entry.isSensitive())
  <span class="badge">hidden</span>
@elseif(meaning.isEmpty())
  <span class="mono">${entry.value() == null ? "–" : ConsoleText.escape(entry.value())}</span>
@else
  ${meaning} <small class="mono exact">${entry.value()}</small>
@endif
