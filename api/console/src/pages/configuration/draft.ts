// What someone has typed into a definition. Each input owns one path, so the edits are the merge patch.
import { useState } from "preact/hooks";
import { durationFields, secondsOf, type DurationFields } from "../../ui/duration_input";
import { scaled, splitList, unscaled, type Binding } from "../../ui/fields";

type Members = Record<string, unknown>;

interface Edit {
  path: string[];
  /** Null removes. */
  value: unknown;
  /** What the input shows, such as "0." on the way to 0.5. */
  typed?: unknown;
}

const isObject = (value: unknown): value is Members =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Keys are names that people chose, and one may be "constructor". */
const find = (root: unknown, path: string[]) =>
  path.reduce((value, key) => (isObject(value) && Object.hasOwn(value, key) ? value[key] : undefined), root);

function put(root: unknown, [key, ...rest]: string[], value: unknown): unknown {
  return key === undefined ? value : { ...(isObject(root) && root), [key]: put(find(root, [key]), rest, value) };
}

interface Draft {
  saved: object;
  patch: unknown;
  edits: Edit[];
  update: (change: (edits: Edit[]) => Edit[]) => void;
}

/** One member of the definition. Until it is edited it follows the server, so a colleague's change is not undone. */
export class Part {
  constructor(
    private readonly draft: Draft,
    private readonly path: string[] = [],
  ) {}

  at(...keys: string[]): Part {
    return new Part(this.draft, [...this.path, ...keys]);
  }

  /** As the server names it in a refusal. */
  get name(): string {
    return this.path.join(".");
  }

  get saved(): unknown {
    return find(this.draft.saved, this.path);
  }

  get patch(): unknown {
    return find(this.draft.patch, this.path);
  }

  get exists(): boolean {
    return this.value() !== undefined;
  }

  /** Also of the members that are to be removed. */
  get keys(): string[] {
    return Object.keys({ ...(this.saved as Members), ...(this.patch as Members) });
  }

  /** Of a plain value or a list. */
  value<T>(): T | undefined {
    return (this.patch === null ? undefined : (this.patch ?? this.saved)) as T | undefined;
  }

  set(value: unknown, typed?: unknown): void {
    this.revert();
    this.draft.update((edits) => [...edits, { path: this.path, value: value ?? null, typed }]);
  }

  revert(): void {
    this.draft.update((edits) => edits.filter((edit) => !this.covers(edit)));
  }

  private covers({ path }: Edit): boolean {
    return this.path.every((key, at) => path[at] === key);
  }

  bind<Value, Typed>(show: (value?: Value) => Typed, read: (typed: Typed) => Value | undefined): Binding<Typed> {
    const edit = this.draft.edits.find((one) => one.path.length === this.path.length && this.covers(one));
    return {
      name: this.name,
      value: (edit?.typed as Typed | undefined) ?? show(this.value()),
      onValue: (typed) => this.set(read(typed), typed),
    };
  }

  text(): Binding {
    return this.bind<string, string>(
      (value = "") => value,
      (typed) => typed || undefined,
    );
  }

  number(factor = 1): Binding {
    return this.bind<number, string>(
      (value) => unscaled(value, factor),
      (typed) => scaled(typed, factor),
    );
  }

  flag(): Binding<boolean> {
    return this.bind(Boolean, Boolean);
  }

  words(): Binding {
    return this.bind<string[], string>(
      (value = []) => value.join(", "),
      (typed) => (typed ? splitList(typed) : undefined),
    );
  }

  duration(unit: DurationFields["unit"] = "day"): Binding<DurationFields> {
    return this.bind((value) => (value === undefined ? { amount: "", unit } : durationFields(value)), secondsOf);
  }

  rows<Row>(): Binding<Row[]> {
    return this.bind<Row[], Row[]>(
      (value = []) => value,
      (rows) => (rows.length > 0 ? rows : undefined),
    );
  }

  /** Whether an optional object is there. The server fills in what `first` lacks. */
  presence(first: object = {}): Binding<boolean> {
    return { value: this.exists, onValue: (on) => (on && this.saved ? this.revert() : this.set(on ? first : null)) };
  }
}

export function useDraft(saved: object): Part {
  const [edits, update] = useState<Edit[]>([]);
  // Removing what is not there would still create the objects above it.
  const apply = (patch: unknown, { path, value }: Edit) =>
    (value ?? find(saved, path) ?? find(patch, path)) === undefined ? patch : put(patch, path, value);
  return new Part({ saved, edits, update, patch: edits.reduce(apply, undefined) });
}
