// One bar for each day.
import { useLayoutEffect, useRef } from "preact/hooks";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { t } from "../../i18n";
import { DAY_MS, NONE, utcDay } from "../../i18n/format";
import { theme } from "../../shell/preferences";

const HEIGHT = 240;

interface Props {
  label: string;
  /** By date, in order and without gaps. */
  days: [string, number][];
  format: (value: number) => string;
}

function options(host: HTMLElement, { label, days, format }: Props): uPlot.Options {
  const style = getComputedStyle(host);
  const colour = (name: string) => style.getPropertyValue(name);
  const axis = { stroke: colour("--quiet"), font: `12px ${style.fontFamily}`, ticks: { show: false } };
  const dayAt = (index: number) => utcDay(Date.parse(days[0]?.[0] ?? "") + index * DAY_MS);
  const highest = Math.max(...days.map(([, value]) => value)) || 1;
  return {
    width: host.clientWidth,
    height: HEIGHT,
    cursor: { y: false, drag: { x: false }, points: { show: false } },
    scales: { x: { time: false, range: [-0.5, days.length - 0.5] }, y: { range: [0, highest * 1.1] } },
    axes: [
      {
        ...axis,
        size: 28,
        space: 72,
        incrs: [1, 2, 7, 14, 30, 90, 180],
        grid: { show: false },
        values: (_, ticks) => ticks.map(dayAt),
      },
      {
        ...axis,
        size: 24 + 7 * format(highest).length,
        space: 48,
        grid: { stroke: colour("--line"), width: 1 },
        values: (_, ticks) => ticks.map((tick) => format(tick)),
      },
    ],
    series: [
      { label: t("Day"), value: (_, index) => (index === null ? NONE : dayAt(index)) },
      {
        label,
        fill: colour("--accent"),
        width: 0,
        points: { show: false },
        paths: uPlot.paths.bars?.({ size: [0.7, 48] }),
        value: (_, value) => (value === null ? NONE : format(value)),
      },
    ],
  };
}

export default function DayChart(props: Props) {
  const host = useRef<HTMLDivElement>(null);
  const { label, days } = props;
  useLayoutEffect(() => {
    const element = host.current!;
    const chart = new uPlot(options(element, props), [[...days.keys()], days.map(([, value]) => value)], element);
    const fit = () => chart.setSize({ width: element.clientWidth, height: HEIGHT });
    addEventListener("resize", fit);
    return () => {
      removeEventListener("resize", fit);
      chart.destroy();
    };
  }, [JSON.stringify(days), label, theme.value]);
  return <div ref={host} role="img" aria-label={label} />;
}
