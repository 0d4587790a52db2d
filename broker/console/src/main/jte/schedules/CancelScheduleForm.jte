@import io.tidemark.broker.console.schedules.SchedulePages.CancelScheduleForm
@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Href
@param CancelScheduleForm view
!{var schedule = view.schedule();}
@template.ui.topicHeading(view.topic(), "Schedules")
@template.ui.form(action = Href.to("topic-schedule-cancel").with("name", view.topic()).with("id", schedule.idInBase64()).with("offset", schedule.offset()), button = "Cancel schedule", content = @`
  <p>The schedule <code>${Formats.name(schedule.idText())}</code> is due at ${Formats.time(schedule.dueMs())}. If you cancel it, its record never reaches ${schedule.targetText()}.</p>
`)
