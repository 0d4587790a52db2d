// What all pages add to htmx: messages, pauses of live parts, the time zone, and tables for phones.
// Text from the server is only ever set as text.
'use strict';

(() => {
  const NOTICE_MS = 6000;
  const STALE_SECONDS = 5;
  const MAX_TAIL_POLLS = 50;
  const ZONE_COOKIE_SECONDS = 365 * 24 * 3600;
  const toast = document.getElementById('toast');
  let isPointerDown = false;

  // The notice of a change is shown by the page that the change leads to.
  const notice = sessionStorage.getItem('notice');
  sessionStorage.removeItem('notice');
  if (notice && toast) {
    toast.textContent = notice;
    toast.hidden = false;
    setTimeout(() => { toast.hidden = true; }, NOTICE_MS);
  }
  document.addEventListener('htmx:beforeOnLoad', ({ detail }) => {
    const next = detail.xhr.getResponseHeader('Tidemark-Notice');
    if (next) sessionStorage.setItem('notice', decodeURIComponent(next));
  });

  // Reloading leads to the login, and from there back to this page.
  document.addEventListener('htmx:responseError', ({ detail }) => {
    if (detail.xhr.getResponseHeader('Tidemark-Login') && detail.requestConfig.verb === 'get') location.reload();
  });

  /** Shows a failure in the form that was sent, or else above the content that was to be replaced. */
  function showFailure({ elt, target }, message) {
    let place = elt.querySelector('.failure') ?? target.querySelector('.failure');
    if (!place) {
      place = Object.assign(document.createElement('p'), { className: 'note bad failure', role: 'alert' });
      target.prepend(place);
    }
    place.textContent = message;
    place.hidden = false;
  }
  document.addEventListener('htmx:responseError', ({ detail }) => showFailure(detail, detail.xhr.responseText));
  for (const name of ['htmx:sendError', 'htmx:timeout']) {
    document.addEventListener(name, ({ detail }) => showFailure(detail, detail.requestConfig.verb === 'get'
      ? 'This node does not answer, so the page is out of date.'
      : 'This node does not answer. The change may have taken effect.'));
  }

  // A node that hangs keeps its connections open.
  document.addEventListener('htmx:beforeSend', ({ detail }) => {
    if (!detail.elt.matches('.live')) return;
    const message = `This node has not answered for ${STALE_SECONDS} seconds, so the page may be out of date.`;
    const timer = setTimeout(() => showFailure(detail, message), STALE_SECONDS * 1000);
    detail.xhr.addEventListener('loadend', () => clearTimeout(timer));
  });

  // A live part rests in a hidden tab, and while the user clicks or selects text. It keeps focus and scroll positions.
  document.addEventListener('pointerdown', event => { isPointerDown = event.button === 0; });
  for (const name of ['pointerup', 'pointercancel']) document.addEventListener(name, () => { isPointerDown = false; });
  document.addEventListener('htmx:beforeRequest', event => {
    if (document.hidden && event.detail.elt.matches('.live')) event.preventDefault();
  });
  document.addEventListener('htmx:beforeSwap', ({ detail }) => {
    const part = detail.requestConfig.elt;
    if (!part.matches('.live') || !detail.shouldSwap) return;
    const selection = getSelection();
    if (isPointerDown || (!selection.isCollapsed && part.contains(selection.anchorNode))) {
      detail.shouldSwap = false;
      return;
    }
    const link = part.contains(document.activeElement) && document.activeElement.href;
    const scrolled = [...part.querySelectorAll('.table')].map(table => table.scrollLeft);
    queueMicrotask(() => {
      const next = document.getElementById(part.id);
      if (!next) return;
      next.querySelectorAll('.table').forEach((table, index) => { table.scrollLeft = scrolled[index] ?? 0; });
      [...next.querySelectorAll('a')].find(each => each.href === link)?.focus({ preventScroll: true });
    });
  });

  // The result of a check or a preview does not apply to what is typed afterwards, and so cannot be confirmed.
  document.addEventListener('input', ({ target }) => {
    if (!target.form || target.name === 'confirm') return;
    target.form.querySelector('.check-result')?.remove();
    const preview = document.querySelector('[data-preview]');
    preview?.closest('form')?.elements.confirm.closest('label').remove();
    preview?.remove();
  });

  // A form is sent once: not by the second click of a double click, and not while the page that it leads to loads.
  let isLeaving = false;
  document.addEventListener('click', event => {
    if (event.detail > 1 && event.target.closest('form[method=post] button')) event.preventDefault();
  }, true);
  document.addEventListener('htmx:beforeOnLoad', ({ detail }) => {
    if (!detail.xhr.getResponseHeader('HX-Redirect')) return;
    isLeaving = true;
    for (const button of document.querySelectorAll('form[method=post] button')) button.disabled = true;
  });
  document.addEventListener('htmx:beforeRequest', event => {
    if (isLeaving) event.preventDefault();
  });
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted && isLeaving) location.reload();
  });

  // A tail keeps its newest rows.
  document.addEventListener('htmx:afterSwap', () => {
    for (const rows of document.querySelectorAll(`.tail > tbody:nth-of-type(n + ${MAX_TAIL_POLLS})`)) rows.remove();
  });

  // The node formats and reads times in the zone of this cookie; see UserZone. The browser's own zone comes first.
  const zone = document.getElementById('zone');
  if (zone) {
    const { current } = zone.dataset;
    const names = new Set([Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC', 'UTC', current, ...Intl.supportedValuesOf('timeZone')]);
    zone.replaceChildren(...[...names].map(name => new Option(name, name, false, name === current)));
    zone.addEventListener('change', () => {
      document.cookie = `tidemark-zone=${zone.value}; max-age=${ZONE_COOKIE_SECONDS}; samesite=lax`;
      location.reload();
    });
  }

  // A phone shows the cells of a row below each other, each with the head of its column.
  function labelCells() {
    for (const row of document.querySelectorAll('.table tbody tr:not(.labelled)')) {
      const heads = row.closest('table').tHead?.rows[0].cells ?? [];
      // Counts from the right, since a cell of an earlier row may cover the first column.
      let column = heads.length;
      for (const cell of [...row.cells].reverse()) {
        column -= cell.colSpan;
        if (cell.colSpan === 1 && (cell.firstElementChild || cell.textContent.trim())) cell.dataset.label = heads[column]?.textContent.trim() ?? '';
      }
      row.classList.add('labelled');
    }
  }
  document.addEventListener('htmx:afterSwap', labelCells);
  labelCells();

  // On a narrow screen, the menu is one row that scrolls.
  const section = document.querySelector('aside nav [aria-current]');
  section?.parentElement.scrollTo({ left: section.offsetLeft - (innerWidth - section.offsetWidth) / 2 });

  document.addEventListener('keydown', event => {
    const filter = document.querySelector('input[type=search]');
    if (event.key !== '/' || !filter || event.target.matches('input, textarea, select')) return;
    event.preventDefault();
    filter.focus();
  });
})();
