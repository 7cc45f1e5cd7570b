// Tables and lists of facts. Given today's data as well, both mark every value that has changed since.
import type { ComponentChildren } from "preact";
import { t } from "../i18n";
import { NONE } from "../i18n/format";
import { Empty } from "./feedback";
import { SelectAll, SelectOne, type Selection } from "./selection";

export interface Column<Row> {
  label: string;
  /** What is shown, and what is compared with today. */
  text?: (row: Row) => string | undefined;
  /** Shown instead of the text. */
  view?: (row: Row) => ComponentChildren;
  numeric?: boolean;
  /** Long text, which may take several lines. */
  wrap?: boolean;
  /** Left out on narrow screens. */
  minor?: boolean;
}

export function Since({ then, today }: { then?: string; today?: string }) {
  if (today === undefined || today === then) return null;
  return (
    <>
      {" "}
      <mark>{t("now: {value}", { value: today })}</mark>
    </>
  );
}

function Value<Row>({ column, row, today }: { column: Column<Row>; row: Row; today?: Row }) {
  const textOf = (one: Row) => column.text?.(one) || NONE;
  return (
    <>
      {column.view ? column.view(row) : textOf(row)}
      {today && <Since then={textOf(row)} today={textOf(today)} />}
    </>
  );
}

export interface TableProps<Row> {
  label: string;
  columns: Column<Row>[];
  rows: Row[];
  id: (row: Row) => string | number | undefined;
  today?: Row[];
  /** The rows are a selection, so one that is missing from `today` may still exist. */
  partial?: boolean;
  actions?: (row: Row) => ComponentChildren;
  /** Puts a checkbox in front of each row. */
  selection?: Selection;
  empty?: string;
}

export function Table<Row>({ label, columns, rows, id, today, partial, actions, selection, empty }: TableProps<Row>) {
  const todayById = new Map(today?.map((row) => [id(row), row]));
  const comparable = today !== undefined && !partial;
  const added = comparable ? todayById.size - rows.filter((row) => todayById.has(id(row))).length : 0;
  const addedMark = added > 0 && (
    <p>
      <mark>{t("{count} added since", { count: added })}</mark>
    </p>
  );
  if (rows.length === 0) return <Empty title={empty ?? t("Nothing here yet.")}>{addedMark}</Empty>;

  const classOf = (column: Column<Row>) =>
    (["numeric", "wrap", "minor"] as const).filter((one) => column[one]).join(" ");
  return (
    <>
      <div class="table panel" tabIndex={0} role="group" aria-label={label}>
        <table aria-label={label}>
          <thead>
            <tr>
              {selection && (
                <th scope="col" class="select">
                  <SelectAll names={rows.map((row) => String(id(row)))} {...selection} />
                </th>
              )}
              {columns.map((column) => (
                <th scope="col" class={classOf(column)}>
                  {column.label}
                </th>
              ))}
              {actions && (
                <th scope="col">
                  <span class="visually-hidden">{t("Actions")}</span>
                </th>
              )}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <tr key={id(row)}>
                {selection && (
                  <td class="select">
                    <SelectOne name={String(id(row))} {...selection} />
                  </td>
                )}
                {columns.map((column, index) => (
                  <td class={classOf(column)} data-label={column.label}>
                    <Value column={column} row={row} today={todayById.get(id(row))} />{" "}
                    {index === 0 && comparable && !todayById.has(id(row)) && <mark>{t("removed since")}</mark>}
                  </td>
                ))}
                {actions && (
                  <td>
                    <div class="actions">{actions(row)}</div>
                  </td>
                )}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {addedMark}
    </>
  );
}

interface FactsProps<Row> {
  of: Row;
  today?: Row;
  facts: Column<Row>[];
  figures?: boolean;
  /** With it, facts without a text are left out, and it is said when none is left. */
  none?: string;
}

/** One object: as labelled lines, or as a strip of large `figures`. */
export function Facts<Row>(props: FactsProps<Row>) {
  const hasValue = ({ text }: Column<Row>) =>
    [props.of, props.today].some((one) => one && ![undefined, "", NONE].includes(text?.(one)));
  const facts = props.none ? props.facts.filter(hasValue) : props.facts;
  if (facts.length === 0) return <p class="panel padded quiet">{props.none}</p>;
  return (
    <dl class={props.figures ? "figures panel" : "facts panel"}>
      {facts.map((fact) => (
        <div key={fact.label}>
          <dt>{fact.label}</dt>
          <dd>
            <Value column={fact} row={props.of} today={props.today} />
          </dd>
        </div>
      ))}
    </dl>
  );
}
