@import io.tidemark.broker.console.web.Href
@import io.tidemark.broker.console.web.MenuItem
@param String topic
@param String tab
@template.ui.heading(title = topic, parent = MenuItem.TOPICS, actions = @`
  <a class="button needs-cluster-describe" href="${Href.to("explain").with("topic", topic).url()}">Explain</a>
  <a class="button needs-audit-read" href="${Href.to("audit").with("topic", topic).url()}">Audit</a>
  <a class="button change needs-topic-delete" href="${Href.to("topic-empty").with("name", topic).url()}">Empty</a>
  <a class="button change needs-topic-delete" href="${Href.to("topic-delete").with("name", topic).url()}">Delete</a>
  <a class="button primary change needs-topic-write" href="${Href.to("produce").with("topic", topic).url()}">Produce</a>
`)
<nav class="tabs" aria-label="Topic">
  @template.ui.tab("Partitions", Href.topic(topic), tab)
  @template.ui.tab("Records", Href.to("records").with("topic", topic), tab, "needs-topic-read")
  @template.ui.tab("Schedules", Href.to("topic-schedules").with("name", topic), tab, tab.equals("Schedules") ? null : "needs-schedules")
  @template.ui.tab("Groups", Href.to("topic-groups").with("name", topic), tab)
  @template.ui.tab("Clients", Href.to("topic-clients").with("name", topic), tab, MenuItem.CLIENTS.classes())
  @template.ui.tab("Settings", Href.to("topic-configs").with("name", topic), tab, "needs-topic-describe-configs")
</nav>
