#pragma once
// What is previewed and then done, and on which clusters.

#include <cstdint>
#include <ostream>
#include <string>
#include <vector>

namespace esaas::simulation::previews {

struct Shape {
  std::string name;
  std::uint32_t data_nodes = 1;
  std::uint32_t masters = 0;  ///< dedicated ones; without any, the data nodes are master-eligible
  std::uint32_t proxies = 0;
  std::uint32_t replicas = 1;
  std::string platform = "mesos";
  bool has_tiers = false;  ///< the data nodes are hot, beside two warm ones and a coordinating one

  friend std::ostream& operator<<(std::ostream& out, const Shape& shape) { return out << shape.name; }
};

inline std::vector<Shape> all_shapes() {
  return {{"one", 1},
          {"two", 2, 0, 1},
          {"three", 3, 0, 2},
          {"no_replicas", 3, 0, 0, 0},
          {"one_master", 2, 1},
          {"one_data_node", 1, 3},
          {"three_masters", 2, 3, 1},
          {"kubernetes", 3, 0, 1, 1, "kube"},
          {"tiers", 2, 1, 0, 1, "mesos", true}};
}

/// A line is a request for the cluster "a" without its outer braces, with ' for ", or a word of Stage::play. Every
/// request is compared with its preview, unless "given " precedes it. "b " sends it to that cluster, and " & " joins
/// requests that are previewed and submitted together. "behind " submits its first request and does not wait; the
/// second is previewed and compared. "evacuate", "reboot" and "lose" are followed by a node, whose agent they mean.
struct Script {
  std::string name;
  std::vector<std::string> lines;
  std::vector<std::string> versions = {"2.3.3", "7.17.28", "opensearch 2.19.4"};
};

inline std::vector<Script> scripts_of_nodes() {
  const std::string add_group =
      "'scale':{'group':'more','count':2,'add':{'roles':['data'],'resources':{'cpus_milli':500,'mem_mib':512,'disk_mib'"
      ":2048}}}";
  const std::string configure =
      "'configure':{'group':'node','settings':[{'key':'indices.fielddata.cache.size','value':'10%'}]}";
  return {
      {"restart", {"'restart':{'node':'node-0'}", "'restart':{}", "'restart':{'full':true,'confirm':'a'}"}},
      {"scale", {"'scale':{'group':'node','count':5}", "'scale':{'group':'node','count':3}"}},
      {"grow", {"'resize':{'group':'node','resources':{'mem_mib':1024}}"}},
      {"grow_and_scale", {"'resize':{'group':'node','count':4,'resources':{'disk_mib':1536}}"}},
      {"masters",
       {"with masters", "'resize':{'group':'master','resources':{'mem_mib':1024}}", "'restart':{'group':'master'}",
        "'scale':{'group':'master','count':5}", "'scale':{'group':'master','count':3}"}},
      {"tiers",
       {"with tiers", "'restart':{'group':'warm'}", "'restart':{'group':'front'}",
        "'scale':{'group':'front','count':2}", "'scale':{'group':'warm','count':3}", "undo"}},
      {"shrink", {"'resize':{'group':'node','resources':{'disk_mib':1024}}"}},
      {"groups",
       {add_group, "'scale':{'group':'node','count':4}",
        "'scale':{'group':'more','count':0,'remove':true,'confirm':'a'}", "undo"}},
      {"disk_type", {"on mesos", "'resize':{'group':'node','placement':{'disk_type':'path'}}"}},
      {"constraints",
       {"on mesos",
        "'resize':{'group':'node','placement':{'constraints':[{'attribute':'rack','operator':'like','value':'r1'}]}}"}},
      {"configure", {configure + ",'rehearsal':'only'", configure, "undo"}},
      {"sequence", {"'scale':{'group':'node','count':4} & " + configure + " & 'restart':{}"}},
      {"queued",
       {"behind 'scale':{'group':'node','count':4} & 'restart':{}", "behind 'restart':{} & " + configure,
        "behind 'restart':{} & 'scale':{'group':'node','count':3}",
        "behind 'restart':{} & 'resize':{'group':'node','resources':{'mem_mib':1024}}"},
       {"2.3.3", "7.17.28"}},
      {"evacuate", {"evacuate node-0", "evacuate proxy-0", "evacuate master-0"}, {"2.3.3", "7.17.28"}},
      {"reboot", {"reboot node-0", "reboot proxy-0", "reboot master-0"}, {"2.3.3", "7.17.28"}},
      {"lose", {"on mesos", "lose node-0"}, {"2.3.3", "7.17.28"}},
      {"rolling_upgrade",
       {"'upgrade':{'version':'7.17.28','repository':'none'}", "'upgrade':{'version':'7.17.28'}", "undo"},
       {"6.8.23"}},
      {"full_upgrade", {"'upgrade':{'version':'5.6.16','confirm':'a'}", "undo"}, {"2.3.3"}},
      {"plugins",
       {"'install_plugin':{'plugin':{'name':'ik','uri':'https://example.org/ik.zip'}}",
        "'remove_plugin':{'name':'ik'}"}},
      {"keystore",
       {"'keystore':{'keystore':{'keys':['s3.key'],'secret_id':'$KEYSTORE','secret_version':1}}"},
       {"7.17.28"}},
      {"move", {"'move':{'platform':'$ELSEWHERE'}"}},
      {"move_with_proxies", {"'move':{'platform':'$ELSEWHERE','release_proxies':true}"}, {"7.17.28"}},
      {"suspend", {"'suspend':{}", "'resume':{}", "undo"}},
      {"delete", {"given 'delete':{'confirm':'a','keep_s':3600}", "'undelete':{}", "'delete':{'confirm':'a'}"}},
      {"restore_kept", {"on mesos", "give up a volume", "'restore_kept':{'name':'$KEPT'}"}},
      {"purge_kept", {"on mesos", "give up a volume", "'purge_kept':{'name':'$KEPT','confirm':'a'}", "undo"}},
  };
}

inline std::vector<Script> scripts_of_access() {
  const auto allow = [](const std::string& network) {
    return "'proxies':{'count':2,'access':{'allowed':['" + network + "']}}";
  };
  const auto user = [](const std::string& role) {
    return "'set_user':{'name':'app','role':'" + role + "','secret_id':'$USERSapp','secret_version':1}";
  };
  return {
      {"proxies",
       {allow("10.0.0.0/8"), allow("10.0.0.0/16"), "undo", "'restart':{'group':'proxy'}", "'proxies':{'count':1}",
        "'restart':{'group':'proxy'}", "'proxies':{'count':1,'resources':{'mem_mib':512}}", "'proxies':{'count':0}"},
       {"2.3.3"}},
      {"security",
       {"'security':{'enabled':true,'confirm':'a'}", user("reader"), user("admin"), user("reader"),
        "'remove_user':{'name':'app'}", "'security':{'enabled':false,'confirm':'a'}"},
       {"8.19.0"}},
      {"companions",
       {"'install_kibana':{}", "'remove_kibana':{}", "'set_companion':{'name':'exporter','kind':'exporter'}",
        "'remove_companion':{'name':'exporter'}", "undo"},
       {"7.17.28"}},
      {"copy",
       {"create b", "b 'copy':{'source':'a','standby':true}", "b 'limit_copy':{'rate_max_mib':5}", "b 'switch_over':{}",
        "'release':{'confirm':'a'}", "undo"}},
      {"forced_switch",
       {"create b", "b 'copy':{'source':'a','standby':true}", "write late",
        "b 'switch_over':{'force':true,'confirm':'b'}"},
       {"7.17.28"}},
      {"detach",
       {"create b", "b 'copy':{'source':'a','standby':true}", "b 'release':{'detach':true,'confirm':'b'}", "undo"},
       {"7.17.28"}},
  };
}

inline std::vector<Script> scripts_of_contents() {
  const std::string repository = "'register_repository':{'repository':'nas'}";
  const std::string snapshot = ":{'repository':'nas','snapshot':'s'";
  const std::string close = "'close_indices':{'indices':['books']}";
  const std::string keep = "'policies':{'policies':{'snapshots':{'repository':'nas','every_s':60,'keep':";
  return {
      {"settings",
       {"'label':{'labels':[{'key':'k','value':'v'}]}", "undo", "'protect':{'enabled':true}",
        "'index_settings':{'indices':['books'],'refresh_interval':'5s'}", "undo",
        "'settings':{'transient':[{'key':'indices.recovery.max_bytes_per_sec','value':'50mb'}]}"},
       {"7.17.28"}},
      {"indices", {"'replicas':{'replicas':2}", "undo", close, "'open_indices':{'indices':['books']}"}},
      {"snapshots",
       {repository, "'take_snapshot'" + snapshot + "}", close,
        "'restore_snapshot'" + snapshot + ",'indices':['books']}", "'delete_snapshot'" + snapshot + "}", "undo"}},
      {"policies", {repository, keep + "9}}}", keep + "8}}}", keep + "1}}}", "undo"}, {"2.3.3"}},
      {"lifecycle",
       {"'lifecycle':{'rules':[{'indices':'logs','delete_after_s':86400}],'confirm':'a'}",
        "'lifecycle':{'rules':[{'indices':'logs','delete_after_s':86400,'spare_s':0}],'confirm':'a'}", "undo"}},
      {"content",
       {R"('content':{'items':[{'kind':'template','name':'t','body':'{\'template\':\'x*\'}'}]})", "'content':{}",
        "undo"},
       {"2.3.3"}},
      {"files", {R"('content':{'items':[{'kind':'file','name':'stop.txt','body':'{\'text\':\'a\'}'}]})"}},
  };
}

inline std::vector<Script> all_scripts() {
  std::vector<Script> all;
  for (const auto& some : {scripts_of_nodes(), scripts_of_access(), scripts_of_contents()})
    all.insert(all.end(), some.begin(), some.end());
  return all;
}

}  // namespace esaas::simulation::previews
