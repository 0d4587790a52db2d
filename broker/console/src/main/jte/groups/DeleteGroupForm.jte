@import io.tidemark.broker.console.groups.GroupChangePages.DeleteGroupForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param DeleteGroupForm view
@template.ui.heading(title = "Delete " + view.name(), parent = MenuItem.GROUPS)
@template.groups.running(view.members())
@template.ui.form(action = Href.to("group-delete").with("name", view.name()), button = "Delete group", cancel = Href.group(view.name()), confirm = view.name(), content = @`
  <p class="note bad">This permanently deletes the group with all its offsets; you may see those of ${Formats.count(view.partitions(), "partition")}. A later member would start as in a new group.</p>
`)
