// The frame around every page, and which page an address shows.
import { useEffect, useErrorBoundary, useRef } from "preact/hooks";
import { may } from "../api/access";
import { session } from "../api/client";
import { connected, followEvents } from "../api/events";
import { t } from "../i18n";
import { FleetPage } from "../pages/fleet";
import { SignInPage } from "../pages/sign_in";
import { moment, path, segments } from "../router";
import { NotFound } from "../ui/layout";
import { Broken, lazy } from "../ui/lazy";
import { Header } from "./header";
import { PastBanner } from "./time_travel";

const AccountPage = lazy(() => import("../pages/account"));
const AdminPage = lazy(() => import("../pages/admin"));
const AdoptPage = lazy(() => import("../pages/change/adopt"));
const AlertsPage = lazy(() => import("../pages/monitoring/alerts_page"));
const CampaignsPage = lazy(() => import("../pages/campaigns"));
const CapacityPage = lazy(() => import("../pages/capacity"));
const ClusterPage = lazy(() => import("../pages/cluster"));
const ConditionsPage = lazy(() => import("../pages/conditions"));
const CostPage = lazy(() => import("../pages/cost"));
const CreatePage = lazy(() => import("../pages/change/create"));
const DifferencesPage = lazy(() => import("../pages/differences"));
const EventPage = lazy(() => import("../pages/log/event"));
const KeptPage = lazy(() => import("../pages/kept"));
const LogPage = lazy(() => import("../pages/log"));
const OperationPage = lazy(() => import("../pages/operations/operation"));
const OperationsPage = lazy(() => import("../pages/operations"));

function pageOf([area = "clusters", name, tab, part]: string[]) {
  switch (area) {
    case "sign-in":
    case "clusters":
      return name ? <ClusterPage name={name} tab={tab} part={part} /> : <FleetPage />;
    case "alerts":
      return may("list_alerts") && <AlertsPage />;
    case "campaigns":
      return may("list_campaigns") && <CampaignsPage name={name} part={tab} />;
    case "capacity":
      return may("get_capacity") && <CapacityPage />;
    case "conditions":
      return may("list_conditions") && <ConditionsPage />;
    case "kept":
      return may("list_fleet_kept") && <KeptPage />;
    case "create":
      return may("create_cluster") && <CreatePage />;
    case "adopt":
      return may("propose_adoption") && <AdoptPage />;
    case "operations":
      return may("list_operations") && (name ? <OperationPage id={name} /> : <OperationsPage />);
    case "log":
      return name ? may("get_event_trace") && <EventPage seq={Number(name)} /> : <LogPage />;
    case "cost":
      return <CostPage tab={name} />;
    case "admin":
      return <AdminPage tab={name} />;
    case "account":
      return <AccountPage />;
    case "differences":
      return may("get_diff") && (moment.value ? <DifferencesPage /> : <FleetPage />);
  }
}

function Page() {
  const [error] = useErrorBoundary(reportError);
  return error ? <Broken /> : pageOf(segments.value) || <NotFound />;
}

function Frame() {
  const main = useRef<HTMLElement>(null);
  const shown = useRef(path.value);
  useEffect(() => (may("stream_events") ? followEvents() : undefined), []);
  useEffect(() => {
    if (shown.current === path.value) return;
    shown.current = path.value;
    scrollTo(0, 0);
    // A screen reader learns of the new page by the focus.
    if (!main.current?.contains(document.activeElement)) main.current?.focus({ preventScroll: true });
  }, [path.value]);
  return (
    <>
      <header>
        <button class="skip" onClick={() => main.current?.focus()}>
          {t("Skip to content")}
        </button>
        <Header />
        {moment.value && <PastBanner />}
      </header>
      <main ref={main} tabIndex={-1}>
        {/* Another subject or moment starts afresh, so that no data stands under the wrong heading. */}
        <Page key={[moment.value, ...segments.value.slice(0, 2)].join()} />
      </main>
      <div role="status">
        {!connected.value && (
          <p class="notice warn offline">{t("Connection lost. This page may be out of date. Reconnecting…")}</p>
        )}
      </div>
    </>
  );
}

export function App() {
  const caller = session.value;
  return caller ? <Frame key={[caller.user, caller.tenant, caller.role].join()} /> : <SignInPage />;
}
