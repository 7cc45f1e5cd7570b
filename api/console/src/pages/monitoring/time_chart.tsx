// Lines over time. The caption has the newest values, or those under the pointer, which all charts share.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { labelOf, language, t } from "../../i18n";
import { day, hourAndMinute, list, NONE, time } from "../../i18n/format";
import { theme } from "../../shell/preferences";
import { LINES, UNITS, type Series } from "./signals";

const HEIGHT = 148;
const MINUTE_STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1440, 2880, 7200, 14_400];
const BYTE_STEPS = Array.from({ length: 60 }, (_, power) => 2 ** power);
/** The least top of the axis, so that noise does not look like a peak. */
const LEAST_TOP = { per_second: 1, seconds: 0.001, ratio: 1, count: 1, bytes: 1024, bytes_per_second: 1024 };

/** The values beside a gap get a point, since a short line between two gaps is hardly visible. */
function besideGaps(chart: uPlot, line: number): number[] {
  const values = [...(chart.data[line] ?? [])];
  return [...values.keys()].filter((at) => values[at] != null && (values[at - 1] === null || values[at + 1] === null));
}

function tickText(seconds: number): string {
  const date = new Date(seconds * 1000);
  return (date.getHours() === 0 && date.getMinutes() === 0 ? day : hourAndMinute)(date.getTime());
}

function options(host: HTMLElement, unit: Series["unit"], lines: number): uPlot.Options {
  const style = getComputedStyle(host);
  const colour = (name: string) => style.getPropertyValue(name);
  const axis = { stroke: colour("--quiet"), font: `12px ${style.fontFamily}`, ticks: { show: false } };
  const looks = [{ stroke: colour("--accent") }, { stroke: colour("--text"), dash: [6, 4] }].slice(0, lines);
  return {
    width: host.clientWidth,
    height: HEIGHT,
    padding: [8, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, sync: { key: "signals" } },
    scales: { y: { range: (_, __, highest) => [0, Math.max(highest * 1.1, LEAST_TOP[unit])] } },
    axes: [
      {
        ...axis,
        size: 28,
        gap: 10,
        space: 64,
        incrs: MINUTE_STEPS.map((minutes) => minutes * 60),
        grid: { show: false },
        values: (_, ticks) => ticks.map(tickText),
      },
      {
        ...axis,
        size: 72,
        space: 28,
        ...(unit.startsWith("bytes") && { incrs: BYTE_STEPS }),
        ...(unit === "seconds" && { space: 36 }),
        grid: { stroke: colour("--line"), width: 1 },
        values: (_, ticks) => ticks.map((tick) => UNITS[unit](tick)),
      },
    ],
    series: [
      {},
      ...looks.map((look) => ({
        ...look,
        width: 1.5,
        points: { show: false, filter: besideGaps, fill: look.stroke, size: 4 },
      })),
    ],
  };
}

interface Props {
  title: string;
  /** Seconds since 1970, one for each value. */
  times: number[];
  /** Only those that have a value. */
  series: Series[];
}

function Plot({ times, series, unit, onPoint }: Props & { unit: Series["unit"]; onPoint: (at?: number) => void }) {
  const host = useRef<HTMLDivElement>(null);
  const chart = useRef<uPlot>(null);
  const data: uPlot.AlignedData = [times, ...series.map(({ values }) => values)];
  useLayoutEffect(() => {
    const element = host.current!;
    const hooks = { setCursor: [({ cursor }: uPlot) => onPoint(cursor.idx ?? undefined)] };
    const made = (chart.current = new uPlot({ ...options(element, unit, series.length), hooks }, data, element));
    const observer = new ResizeObserver(() => made.setSize({ width: element.clientWidth, height: HEIGHT }));
    observer.observe(element);
    return () => {
      observer.disconnect();
      made.destroy();
    };
  }, [unit, series.length, language.value, theme.value]);
  useLayoutEffect(() => chart.current?.setData(data), [series]);
  const ranges = series.map(({ values }) => {
    const known = values.filter((value) => value !== null);
    return t("Between {low} and {high}", {
      low: UNITS[unit](Math.min(...known)),
      high: UNITS[unit](Math.max(...known)),
    });
  });
  return <div ref={host} class="plot" role="img" aria-label={list(ranges)} />;
}

export function TimeChart(props: Props) {
  const { title, times, series } = props;
  const [pointed, setPointed] = useState<number>();
  const pointedAt = times[pointed ?? -1];
  return (
    <figure class="signal panel" aria-label={title}>
      <figcaption>
        <h3>{title}</h3>
        <p>
          {series.map(({ name, unit, values }) => {
            // The last step may still lack its sample. Anything older would pass for the present.
            const value = pointed === undefined ? (values.at(-1) ?? values.at(-2)) : values[pointed];
            return (
              <span key={name} class={name in LINES ? "key" : undefined}>
                {name in LINES && labelOf(LINES, name)} <strong>{value == null ? NONE : UNITS[unit](value)}</strong>
              </span>
            );
          })}
          <small>{pointedAt && time(pointedAt * 1000)}</small>
        </p>
      </figcaption>
      {series[0] ? (
        <Plot {...props} unit={series[0].unit} onPoint={setPointed} />
      ) : (
        <p class="plot quiet">{t("No values in this period.")}</p>
      )}
    </figure>
  );
}
