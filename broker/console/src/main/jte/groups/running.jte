@import io.tidemark.broker.console.web.Formats
@param int members
@if(members > 0)<p class="note warn">The group has ${Formats.count(members, "member")}. Stop them first: they would go on from their own positions.</p>@endif
