// Draws each element with data-chart (see TimeChart), and again when htmx has replaced it or its size has changed.
'use strict';

(() => {
  const HEIGHT = 190;
  const COLOURS = ['#14a3b4', '#8b6fe8', '#e89b26', '#e0619a', '#55a64b', '#5a8dee'];
  const PREFIXES = ['', 'k', 'M', 'G', 'T'];
  const plots = new Map();

  function format(value, unit) {
    if (value == null) return '–';
    const power = unit === 'ms' ? 0 : Math.min(PREFIXES.length - 1, Math.floor(Math.log10(Math.max(1, value)) / 3));
    return `${Number((value / 1000 ** power).toPrecision(3))} ${PREFIXES[power]}${unit}`;
  }

  function draw(element) {
    const { unit, times, series } = JSON.parse(element.dataset.chart);
    const colour = name => () => getComputedStyle(element).getPropertyValue(name);
    const timeZone = document.getElementById('zone').dataset.current;
    const { format: clock } = new Intl.DateTimeFormat('en-GB', { timeZone, timeStyle: 'medium' });
    const axis = { stroke: colour('--muted'), font: '11px Inter, system-ui, sans-serif', ticks: { show: false } };
    // Without a pointer on the chart, the legend has the newest values.
    const shown = (plot, index, point) => plot.data[index][point ?? times.length - 1];
    return new uPlot({
      width: element.clientWidth,
      height: HEIGHT,
      ms: 1,
      cursor: { y: false, drag: { x: false } },
      scales: { y: { range: (_plot, _min, max) => [0, max * 1.15 || 1] } },
      axes: [
        { ...axis, size: 28, space: 90, grid: { show: false }, values: (_, ticks) => ticks.map(clock) },
        { ...axis, size: 66, grid: { stroke: colour('--line'), width: 1 }, values: (_, ticks) => ticks.map(each => format(each, unit)) },
      ],
      series: [{ label: timeZone, value: (plot, _, index, point) => clock(shown(plot, index, point)) },
        ...Object.keys(series).map((label, number) => ({
          label,
          width: 2,
          stroke: COLOURS[number % COLOURS.length],
          fill: `${COLOURS[number % COLOURS.length]}12`,
          points: { show: true, size: 3 },
          value: (plot, _, index, point) => format(shown(plot, index, point), unit),
        }))],
    }, [times, ...Object.values(series)], element);
  }

  function update() {
    for (const [element, plot] of plots) {
      if (element.isConnected && plot.width === element.clientWidth) continue;
      plot.destroy();
      plots.delete(element);
    }
    for (const element of document.querySelectorAll('[data-chart]')) {
      if (!plots.has(element)) plots.set(element, draw(element));
    }
  }

  document.addEventListener('htmx:afterSwap', update);
  addEventListener('resize', update);
  update();
})();
