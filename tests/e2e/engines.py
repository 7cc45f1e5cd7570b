"""The engines that tests run, by their names in the catalogue, and what tests have to know of each."""

OLD = ["2.3.3", "2.4.6", "5.6.16", "6.8.23", "7.17.28"]
CURRENT = ["8.19.0", "9.2.0", "opensearch 1.3.20", "opensearch 2.19.1", "opensearch 3.5.0"]
CAN_BE_UNPACKED = ["2.3.3", "2.4.6"]  # by .ci/fetch-unpacked
NEED_NEW_JAVA = ["9.2.0", "opensearch 3.5.0"]
LOSE_PRIMARY_TERMS = ["opensearch 2.19.1", "opensearch 3.5.0"]
# These roll a replica back when its primary changes; with the setting that says what a node without a master refuses.
ROLL_REPLICAS_BACK = {"6.8.23": "discovery.zen.no_master_block", **dict.fromkeys(["7.17.28", *CURRENT], "cluster.no_master_block")}
# Maven has OpenSearch's security plugin for this version only.
HAS_SECURITY_PLUGIN = "opensearch 2.19.1"
# Of those before 8, Maven's build has the security modules in this version only.
HAS_X_PACK = "7.17.28"


def named(argument):
    """CMake writes opensearch-2.19.1."""
    return argument.replace("-", " ")


def product(version):
    return "opensearch" if version.startswith("opensearch") else "elasticsearch"


def number(version):
    return version.split()[-1]


def document_type(version):
    return "document" if version in OLD else "_doc"
