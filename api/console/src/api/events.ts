// Tells the page when the server's state has changed.
//
// A browser opens six connections to a host at most, so tabs share one stream: the visible tab that holds a lock
// reads it and relays to the others. Plain HTTP has no locks; there each visible tab reads for itself.
import { signal } from "@preact/signals";
import { createParser } from "eventsource-parser";
import { urlOf } from "./client";
import type { Schema } from "./types";

const RETRY_MS = 3000;
/** The server sends a heartbeat every 15 seconds. */
const SILENCE_MS = 40_000;

/** The clusters that had events; "unknown" when events may have been missed; "all" to read everything again. */
type Changed = Set<string> | "unknown" | "all";
type Listener = (changed: Changed) => void;
type News = { connected: boolean; changed: Changed };

export const connected = signal(true);
const listeners = new Set<Listener>();
const otherTabs = new BroadcastChannel("esaas.events");
otherTabs.onmessage = ({ data }: MessageEvent<News>) => receive(data);

export function onChange(listener: Listener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function refresh(changed: Changed = "all"): void {
  listeners.forEach((listener) => listener(changed));
}

function receive(news: News): void {
  const isBack = news.connected && !connected.value;
  connected.value = news.connected;
  refresh(isBack ? "all" : news.changed);
}

function publish(news: News): void {
  receive(news);
  otherTabs.postMessage(news);
}

// EventSource hides heartbeats, and can only listen to event names that it is given one by one.
async function readStream(signal: AbortSignal): Promise<void> {
  const response = await fetch(urlOf("stream_events", {}), { signal, cache: "no-store" });
  // A server that has no stream left says 503. Each new attempt then makes the page poll.
  publish({ connected: response.ok || response.status === 503, changed: "unknown" });
  if (!response.ok || !response.body) return;
  const clusters = new Set<string>();
  const parser = createParser({
    onEvent: ({ data }) => clusters.add((JSON.parse(data) as Schema<"logged_event">).cluster),
  });
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  for (;;) {
    const watchdog = setTimeout(() => void reader.cancel(), SILENCE_MS);
    const { done, value } = await reader.read().finally(() => clearTimeout(watchdog));
    if (done) throw new Error("The event stream has ended");
    parser.feed(value);
    if (clusters.size > 0) publish({ connected: true, changed: clusters });
    clusters.clear();
  }
}

async function keepReading(signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await readStream(signal).catch(() => signal.aborted || publish({ connected: false, changed: "unknown" }));
    if (signal.aborted) return;
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}

/** Follows the stream while the tab is visible, until the returned function is called. */
export function followEvents(): () => void {
  let turn = new AbortController();
  const restart = () => {
    turn.abort();
    if (document.hidden) return;
    turn = new AbortController();
    const { signal } = turn;
    const read = () => keepReading(signal);
    void (isSecureContext ? navigator.locks.request("esaas.events", { signal }, read).catch(read) : read());
  };
  restart();
  document.addEventListener("visibilitychange", restart);
  return () => {
    document.removeEventListener("visibilitychange", restart);
    turn.abort();
    connected.value = true;
  };
}

document.addEventListener("visibilitychange", () => refresh());
