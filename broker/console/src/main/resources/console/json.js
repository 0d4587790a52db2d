// Colours the text of each element of the class "json", and lets its objects and arrays be folded. It only wraps parts
// of the text and never parses a value, so numbers keep their digits, markup stays text, and a copy is exact.
'use strict';

(() => {
  /** Beyond these limits a text stays plain and unfolded, since each element adds to the time of the layout. */
  const MAX_COLOURED = 10_000;
  const MAX_FOLDS = 500;
  const MAX_FOLD_DEPTH = 32;
  // A string may lack its end, where the text was cut.
  const TOKEN = /(?<string>"[^"\\\n]*(?:\\.[^"\\\n]*)*"?)(?=(?<colon>\s*:)?)|(?<number>(?<![\w\\])-?\d[\d.eE+-]*)|(?<literal>true|false|null)|(?<open>[{[])(?=(?<lineEnd>[ \t]*(?:\\u000d)?\n)?)|(?<close>[}\]])|(?<comma>,)/g;

  const create = (tag, className, textContent = '') => Object.assign(document.createElement(tag), { className, textContent });

  /** An object or an array. It folds if its bracket ends a line, so that a line has at most one button. */
  function begin(outer, mayFold) {
    return { body: mayFold ? outer.body.appendChild(create('span', 'json-body')) : outer.body, mayFold, members: 1 };
  }

  function end({ body, mayFold, members }, bracket) {
    if (!mayFold || !body.textContent.trim()) return;
    const count = `${members} ${bracket === '}' ? 'field' : 'item'}${members === 1 ? '' : 's'}`;
    const button = Object.assign(create('button', 'json-fold'), { type: 'button', ariaExpanded: 'true', ariaLabel: count });
    body.before(button);
  }

  function colour(text, mayFold) {
    const whole = document.createDocumentFragment();
    const levels = [{ body: whole, members: 1 }];
    let copied = 0;
    let coloured = 0;
    let foldCount = 0;
    const copyUpTo = index => {
      if (index > copied) levels.at(-1).body.append(text.slice(copied, index));
      copied = index;
    };
    for (const { 0: token, index, groups } of text.matchAll(TOKEN)) {
      if (groups.comma) {
        levels.at(-1).members++;
      } else if (groups.open) {
        const folds = mayFold && groups.lineEnd !== undefined && levels.length <= MAX_FOLD_DEPTH && ++foldCount <= MAX_FOLDS;
        if (folds) copyUpTo(index + 1);
        levels.push(begin(levels.at(-1), folds));
      } else if (!groups.close) {
        if (++coloured > MAX_COLOURED) continue;
        copyUpTo(index);
        const kind = groups.colon ? 'name' : groups.string ? 'string' : groups.number ? 'number' : 'literal';
        levels.at(-1).body.append(create('span', `json-${kind}`, token));
        copied += token.length;
      } else if (levels.length > 1) {
        if (levels.at(-1).mayFold) copyUpTo(index);
        end(levels.pop(), token);
      }
    }
    copyUpTo(text.length);
    return whole;
  }

  /** Folds or unfolds all but the outermost level. */
  function buttonsFor(block) {
    const buttons = create('div', 'actions json-actions');
    for (const [label, isExpanded] of [['Fold all', false], ['Unfold all', true]]) {
      buttons.appendChild(create('button', 'small', label)).addEventListener('click', () => {
        for (const each of block.querySelectorAll('.json-fold')) each.ariaExpanded = isExpanded || !each.closest('.json-body');
      });
    }
    return buttons;
  }

  function update() {
    for (const element of document.querySelectorAll('.json:not(.coloured)')) {
      const block = element.closest('pre');
      element.classList.add('coloured');
      element.replaceChildren(colour(element.textContent, block !== null));
      if (element.querySelector('.json-body .json-fold')) block.before(buttonsFor(block));
    }
  }

  document.addEventListener('click', ({ target }) => {
    if (target.matches('.json-fold')) target.ariaExpanded = target.ariaExpanded === 'false';
  });
  document.addEventListener('htmx:afterSwap', update);
  update();
})();
