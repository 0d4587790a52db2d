@import io.tidemark.broker.console.access.QuotaPages.SetQuotaForm
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@import io.tidemark.common.quota.QuotaKind
@param SetQuotaForm view
@template.ui.heading(title = "Set quota", parent = MenuItem.QUOTAS)
@template.ui.form(action = Href.to("quota-set"), button = "Save", cancel = Href.to("quotas"), content = @`
  <div><label>User<input name="user" autofocus></label><label class="check"><input type="checkbox" name="each-user">Each user</label></div>
  <div><label>Client id<input name="client-id"></label><label class="check"><input type="checkbox" name="each-client-id">Each client</label></div>
  <div><label>IP address<input name="ip"></label><label class="check"><input type="checkbox" name="each-ip">Each address</label></div>
  <div class="columns">
    <label>Quota<select name="key">@for(QuotaKind kind : QuotaKind.values())<option>${kind.key()}</option>@endfor</select></label>
    <label>Limit<input name="value" required placeholder="5MB"></label>
  </div>
`)
