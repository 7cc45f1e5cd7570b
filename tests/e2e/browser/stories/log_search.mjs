// A person on call finds one error among the log lines. log_platform_test.py starts this story.
import assert from "node:assert/strict";
import { Person } from "../person.mjs";

let person;

export default {
  async "find the one error line"() {
    person = await Person.signedIn("on-call");
    await person.open("Clusters", "search", "Contents", "Search");
    await person.fill({ Indices: "logs" });
    await person.area.getByRole("search").getByRole("button").click();
    const fields = person.find("region", "Fields");
    await fields.getByText("host", { exact: true }).click();
    await person.look("search");
    await fields.getByRole("link", { name: /^web-/ }).first().click();
    await person.page.waitForURL(/query=host/);
    await person.settled();
    assert.match(await person.input("Query").inputValue(), /^host:"web-\d"$/);
    await person.fill({ Query: 'host:"web-3" AND level:error' });
    await person.page.keyboard.press("Enter");
    await person.sees(/^1 document in/);
    await person.area.getByText("refused the connection <b>twice</b>").first().click();
    await person.sees(/^app-\d-\d+-/);
    await person.look("search-found");
  },

  async "a wrong query is explained"() {
    await person.fill({ Query: "level:(" });
    await person.page.keyboard.press("Enter");
    await person.sees(/query: .*parse/i);
  },

  async "send a request that reads, and no other"() {
    await person.press("Request editor");
    await person.fill({ Path: "/rejected-logs/_search" });
    await person.press("Send");
    await person.sees(/mapper_parsing_exception|document_parsing_exception/);
    await person.look("request-editor");
    await person.fill({ Path: "/logs/_delete_by_query" });
    await person.press("Send");
    await person.sees(/must be a request that reads/);
  },

  async "see what a lifecycle rule would delete"() {
    await person.follow("Lifecycle");
    await person.sees("Takes writes");
    await person.look("lifecycle");
    await person.follow("Edit rules");
    await person.fill({ "Roll over at (GiB)": "", "Delete the oldest beyond (GiB)": "0.001" });
    await person.sees(/\.ds-logs-.*000001/);
    await person.look("lifecycle-rule");
  },

  async "see what became of each message, and index another topic"() {
    await person.walk("Contents", "Indexers");
    await person.sees(/rejected-logs/);
    await person.look("indexers");
    await person.press("Index a topic");
    await person.fill({ Name: "web", Topics: "web", "Parse the lines as": "nginx", "Delete after (days)": 30 });
    await person.press("Show the last messages");
    await person.sees(/"status_code": 502/);
    await person.confirm("search");
    await person.sees(/Companion web goes from 0 to 1/);
    await person.look("indexer-setup");
    await person.apply("Index the topic");
    await person.open("Clusters", "search", "Contents", "Indexers");
    await person.sees(/^web\b.*0$/, person.find("table", "web"));
    await person.press("Retry rejected", person.find("region", "web"));
    await person.sees(/rejected documents are tried again/);
    await person.look("indexer-retry");
    await person.apply("Retry rejected");
    await person.open("Clusters", "search");
  },

  async "the template is as declared, and the reads are audited"() {
    await person.walk("Contents", "Templates");
    await person.sees("As declared");
    await person.look("templates");
    await person.walk("History", "Audit");
    await person.fill({ Change: "Read documents" });
    await person.row("Read documents").first().waitFor();
  },
};
