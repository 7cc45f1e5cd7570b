// Typed requests to the server that served the page.
import { signal } from "@preact/signals";
import routes from "../generated/routes.json";
import { t } from "../i18n";
import { noteMessages, wantsMessages } from "../i18n/server";
import type { Answer, Body, Params, Preview, Route, Schema } from "./types";

/** Who is signed in. The secret itself is in a cookie that no script can read. */
export const session = signal<Schema<"session"> | undefined>(undefined);

/** A refusal by the server; with status 0, no answer at all. */
export class ApiError extends Error {
  constructor(
    message: string,
    readonly status = 0,
    readonly field = "",
    readonly rule = "",
  ) {
    super(message);
  }

  static from(error: unknown): ApiError {
    return error instanceof ApiError ? error : new ApiError(error instanceof Error ? error.message : String(error));
  }
}

export function urlOf<R extends Route>(route: R, params: Params<R>): string {
  let { path } = routes[route];
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(params)) {
    if (path.includes(`{${name}}`)) path = path.replace(`{${name}}`, encodeURIComponent(String(value)));
    else if (value !== undefined && value !== "") query.set(name, String(value));
  }
  return String(query) ? `${path}?${query}` : path;
}

async function refusalOf(response: Response): Promise<ApiError> {
  // A proxy in between may answer with something other than JSON.
  const problem: Partial<Schema<"problem">> = await response.json().catch(() => ({}));
  noteMessages(problem.messages);
  return new ApiError(problem.detail ?? `HTTP ${response.status}`, response.status, problem.field, problem.rule);
}

async function request<T>(url: string, init: RequestInit): Promise<T> {
  const sender = session.peek();
  const headers = new Headers(init.headers);
  if (wantsMessages()) headers.set("ESaaS-Messages", "true");
  const response = await fetch(url, { ...init, headers }).catch(() => {
    throw new ApiError(t("The server does not answer. Check your connection."));
  });
  // A late refusal of an earlier session must not end the current one.
  if (response.status === 401 && session.peek() === sender) session.value = undefined;
  if (!response.ok) throw await refusalOf(response);
  if (response.status === 204) return undefined as T;
  const { messages, ...answer } = await response.json();
  noteMessages(messages);
  return answer;
}

export function get<R extends Route>(route: R, params: Params<R>, signal?: AbortSignal): Promise<Answer<R>> {
  return request(urlOf(route, params), { signal });
}

/** A header takes one byte for each character, and the server reads them as UTF-8. */
const asBytes = (text: string) => String.fromCharCode(...new TextEncoder().encode(text));

function writing(route: Route, body: unknown, emergency?: string, key?: string, etag?: string): RequestInit {
  const headers = new Headers();
  const csrfToken = session.peek()?.csrf_token;
  if (csrfToken) headers.set("X-CSRF-Token", csrfToken);
  if (key && routes[route].takesKey) headers.set("Idempotency-Key", key);
  if (etag) headers.set("If-Match", `"${etag}"`);
  if (emergency) headers.set("X-Emergency", asBytes(emergency));
  if (body !== undefined) headers.set("Content-Type", "application/json");
  return { method: routes[route].method, headers, body: JSON.stringify(body) };
}

// crypto.randomUUID is missing on plain HTTP.
const randomKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

/** The last change whose outcome is unknown. Repeating it uses the same key, so it is not applied twice. */
let unanswered: { change: string; key: string } | undefined;

/** `emergency` is why an administrator overrides a freeze. */
export async function send<R extends Route>(
  route: R,
  params: Params<R>,
  body?: Body<R>,
  emergency?: string,
  etag?: string,
): Promise<Answer<R>> {
  const url = urlOf(route, params);
  const change = JSON.stringify([route, url, body, emergency]);
  const key = unanswered?.change === change ? unanswered.key : randomKey();
  unanswered = undefined;
  try {
    return await request(url, writing(route, body, emergency, key, etag));
  } catch (error) {
    const { status } = ApiError.from(error);
    if (routes[route].takesKey && (status === 0 || status >= 500)) unanswered = { change, key };
    throw error;
  }
}

/** A read whose question is too long for an address. */
export function ask<R extends Route>(route: R, params: Params<R>, body: Body<R>, signal?: AbortSignal) {
  return request<Answer<R>>(urlOf(route, params), { ...writing(route, body), signal });
}

export function dryRun<R extends Route, T = Preview>(
  route: R,
  params: Params<R>,
  body: Body<R>,
  signal: AbortSignal,
  emergency?: string,
) {
  return request<T>(urlOf(route, { ...params, dry_run: true }), { ...writing(route, body, emergency), signal });
}

/** Saves an answer as a file. Unlike a link, it shows a refusal instead of saving it. */
export async function download<R extends Route>(route: R, params: Params<R>, name: string): Promise<void> {
  const response = await fetch(urlOf(route, params), { headers: { "ESaaS-Messages": String(wantsMessages()) } });
  if (!response.ok) throw await refusalOf(response);
  save(await response.blob(), name);
}

export function save(content: Blob, name: string): void {
  const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(content), download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
