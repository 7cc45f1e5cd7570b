// A cluster's documents: a search, or a request as the engine takes it.
import { may } from "../../api/access";
import { t } from "../../i18n";
import { choiceParam, moment } from "../../router";
import { Empty } from "../../ui/feedback";
import { optionsOf, Segments } from "../../ui/fields";
import { bindParam } from "../../ui/filters";
import type { ClusterProps } from "../cluster/model";
import { RequestEditor } from "./request_editor";
import { SearchForm } from "./search_form";

const MODES = { documents: "Documents", request: "Request editor" } as const;

export default function Search({ cluster }: ClusterProps) {
  const mode = choiceParam("mode", MODES) ?? "documents";
  if (moment.value) return <Empty title={t("Documents can be searched only as they are now.")} />;
  if (!may("search_documents")) {
    return (
      <Empty title={t("Reading documents needs the role Searcher.")}>
        <p>{t("An administrator of the tenant grants it, in addition to any other role.")}</p>
      </Empty>
    );
  }
  return (
    <>
      <div class="row spread">
        <Segments label={t("Search")} options={optionsOf(MODES)} {...bindParam("mode", mode)} />
        <p class="quiet small">{t("The audit records who reads which indices, without the query.")}</p>
      </div>
      {mode === "request" ? <RequestEditor cluster={cluster.name} /> : <SearchForm cluster={cluster.name} />}
    </>
  );
}
