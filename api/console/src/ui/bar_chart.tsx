// One bar for each day, or for each other stretch of time.
import { useLayoutEffect, useRef } from "preact/hooks";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { NONE } from "../i18n/format";
import { theme } from "../shell/preferences";

interface Props {
  label: string;
  /** What a bar stands for. */
  by: string;
  /** Names and values, in order and without gaps. */
  bars: [string, number][];
  format: (value: number) => string;
  height: number;
  onPick?: (index: number) => void;
}

const WHOLE_STEPS = Array.from({ length: 15 }, (_, power) => [1, 2, 5].map((step) => step * 10 ** power)).flat();

function options(host: HTMLElement, { label, by, bars, format, height }: Props): uPlot.Options {
  const style = getComputedStyle(host);
  const colour = (name: string) => style.getPropertyValue(name);
  const axis = { stroke: colour("--quiet"), font: `12px ${style.fontFamily}`, ticks: { show: false } };
  const nameAt = (index: number) => bars[index]?.[0] ?? "";
  const highest = Math.max(...bars.map(([, value]) => value)) || 1;
  return {
    width: host.clientWidth,
    height,
    cursor: { y: false, drag: { x: false }, points: { show: false } },
    scales: { x: { time: false, range: [-0.5, bars.length - 0.5] }, y: { range: [0, highest * 1.1] } },
    axes: [
      {
        ...axis,
        size: 28,
        space: 32 + 7 * nameAt(0).length,
        incrs: [1, 2, 7, 14, 30, 90, 180],
        grid: { show: false },
        values: (_, ticks) => ticks.map(nameAt),
      },
      {
        ...axis,
        size: 24 + 7 * format(highest).length,
        space: height / 5,
        ...(bars.every(([, value]) => Number.isInteger(value)) && { incrs: WHOLE_STEPS }),
        grid: { stroke: colour("--line"), width: 1 },
        values: (_, ticks) => ticks.map((tick) => format(tick)),
      },
    ],
    series: [
      { label: by, value: (_, index) => (index === null ? NONE : nameAt(index)) },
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

export default function BarChart(props: Props) {
  const host = useRef<HTMLDivElement>(null);
  const { label, bars, height, onPick } = props;
  useLayoutEffect(() => {
    const element = host.current!;
    const chart = new uPlot(options(element, props), [[...bars.keys()], bars.map(([, value]) => value)], element);
    chart.over.onclick = () => typeof chart.cursor.idx === "number" && onPick?.(chart.cursor.idx);
    const fit = () => chart.setSize({ width: element.clientWidth, height });
    addEventListener("resize", fit);
    return () => {
      removeEventListener("resize", fit);
      chart.destroy();
    };
  }, [JSON.stringify(bars), label, theme.value]);
  return <div ref={host} role="img" aria-label={label} />;
}
