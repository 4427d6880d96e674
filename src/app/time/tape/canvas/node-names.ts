/** Short names of a cluster's nodes, computed again when the cluster changes. */
import { type Cluster, type CutName, shortNames } from "../../../../core/stream/cluster/index.ts";

export class NodeNames {
  #cluster: Cluster | undefined;
  #names = shortNames([]);

  of(cluster: Cluster): { shortNames: ReadonlyMap<string, string>; cutName: CutName } {
    if (cluster !== this.#cluster) this.#names = shortNames(cluster.nodes.values());
    this.#cluster = cluster;
    return { shortNames: this.#names.names, cutName: this.#names.cut };
  }
}
