@import io.tidemark.broker.console.web.Formats
@import io.tidemark.broker.console.web.Paged
@param Paged<?> page
@param String noun
@if(page.total() == 0)
  <p class="empty">No ${noun}s to show.</p>
@else
  <nav class="pager" aria-label="Pages">
    <span>${Formats.count(page.total(), noun)}@if(page.pages() > 1) · page ${page.number()} of ${page.pages()}@endif</span>
    @if(page.number() > 1)<a class="button small" href="${page.here().with("page", page.number() - 1).url()}">Previous</a>@endif
    @if(page.number() < page.pages())<a class="button small" href="${page.here().with("page", page.number() + 1).url()}">Next</a>@endif
  </nav>
@endif
