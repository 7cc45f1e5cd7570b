// One page of a list of the API, from loading to the buttons for the next page.
import type { Query } from "../api/query";
import { Loaded } from "./feedback";
import { pageCursor, Pager } from "./pager";
import { Table, type TableProps } from "./table";

interface Props<Row> extends Omit<TableProps<Row>, "rows" | "today"> {
  query: Query<{ items?: Row[]; next_cursor?: string }>;
}

export function PagedTable<Row>({ query, ...table }: Props<Row>) {
  return (
    <Loaded query={query}>
      {({ items = [], next_cursor }, today) => (
        <>
          <Table
            rows={items}
            today={today?.items}
            partial={Boolean(pageCursor() || next_cursor || today?.next_cursor)}
            {...table}
          />
          <Pager next={next_cursor} />
        </>
      )}
    </Loaded>
  );
}
