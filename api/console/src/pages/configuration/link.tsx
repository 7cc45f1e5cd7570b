import { may } from "../../api/access";
import { href } from "../../router";
import type { ClusterProps } from "../cluster/model";

/** From a page that shows something to the section that changes it. */
export const EditLink = ({ cluster, section, label }: ClusterProps & { section: string; label: string }) =>
  may("patch_definition") && !cluster.deleted ? (
    <a class="button" href={href(`/clusters/${cluster.name}/configuration/${section}`)}>
      {label}
    </a>
  ) : null;
