#include "reconcilers/engines/launch/node_files.h"

#include <fmt/format.h>

#include "core/base/json_reading.h"
#include "core/base/url.h"
#include "core/model/address.h"
#include "core/model/capabilities.h"
#include "core/model/content.h"
#include "core/state/node_files.h"
#include "reconcilers/engines/launch/launch.h"
#include "reconcilers/engines/launch/shell_text.h"

namespace esaas::es {
namespace {

/// Five hold all that can be declared, also while one list of files replaces another.
constexpr std::size_t kPieceBytes = 120'000;

/// Whoever may write templates can forge a parcel, so its names are checked and nothing of it is executed. Files are
/// renamed into place, and so is the keystore: the engine never reads half of one. A container that is restarted
/// keeps what it has fetched since its launch.
constexpr std::string_view kUnpack = R"sh(put_files() { mkdir -p conf/analysis && { tr , '\n'; echo; } |
while IFS=: read -r name text; do case $name in ''|.*|*[!A-Za-z0-9._@-]*) continue;; esac
printf %s "$text" | base64 -d > conf/analysis/.new && mv conf/analysis/.new conf/analysis/"$name" || exit 1
case $name in *.txt|*.dic|*.dict|*.csv|*.syn) [ -e conf/"$name" ] || ln -s analysis/"$name" conf/"$name" || exit 1;; esac; done; } &&
keystore() { ES_PATH_CONF="$PWD"/conf/next OPENSEARCH_PATH_CONF="$PWD"/conf/next "$home"/bin/@PRODUCT@-keystore "$@" </dev/null >&2; } &&
put_keystore() ( umask 077 && rm -rf conf/next && mkdir conf/next && keystore create && { tr , '\n'; echo; } |
while IFS=: read -r name text; do [ -n "$text" ] || continue
printf %s "$text" | base64 -d > conf/next/value && keystore add-file "$name" "$PWD"/conf/next/value || exit 1; done &&
mv conf/next/@PRODUCT@.keystore conf/ && rm -r conf/next ) &&
{ [ -f conf/parcel ] || printf %s "$ESAAS_FILES_0$ESAAS_FILES_1$ESAAS_FILES_2$ESAAS_FILES_3$ESAAS_FILES_4" | put_files; } &&
unset ESAAS_FILES_0 ESAAS_FILES_1 ESAAS_FILES_2 ESAAS_FILES_3 ESAAS_FILES_4 && )sh";

/// The node reads the file once. A value is one quoted line, so it cannot add a setting.
constexpr std::string_view kKeysIntoSettings =
    R"sh(put_keystore() { chmod 600 conf/elasticsearch.yml && { tr , '\n'; echo; } |
while IFS=: read -r name text; do [ -n "$text" ] || continue
echo "$name: '$(printf %s "$text" | base64 -d | tr -d '\000-\037\\' | sed "s/'/''/g")'"; done >> conf/elasticsearch.yml; } && )sh";

constexpr std::string_view kFirstKeystore =
    R"sh({ [ -n "$ESAAS_KEYSTORE" ] || { echo "ERROR: The controller could not read the keystore: see its log." >&2; exit 1; }; } &&
(umask 077 && echo "${ESAAS_KEYSTORE%%,*}" > conf/seal.key) &&
{ [ -f conf/parcel ] || printf %s "$ESAAS_KEYSTORE" | put_keystore; } && unset ESAAS_KEYSTORE && )sh";

/// The vendors' images have no openssl, but a whole JDK.
constexpr std::string_view kDecrypt =
    R"sh(decrypt() { if openssl version > /dev/null 2>&1; then openssl enc -d -aes-256-cbc -pbkdf2 -pass file:conf/seal.key; return; fi
echo 'import java.nio.file.*; import javax.crypto.*; import javax.crypto.spec.*;
class Decrypt { public static void main(String[] none) throws Exception { byte[] text = System.in.readAllBytes();
char[] password = Files.readString(Path.of("conf/seal.key")).strip().toCharArray();
var derivation = new PBEKeySpec(password, java.util.Arrays.copyOfRange(text, 8, 16), 10000, 384);
byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(derivation).getEncoded();
Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, 0, 32, "AES"), new IvParameterSpec(key, 32, 16));
System.out.writeBytes(cipher.doFinal(text, 16, text.length - 16)); System.out.flush(); } }' > conf/Decrypt.java &&
"${JAVA_HOME:-$home/jdk}"/bin/java -Xmx48m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xlog:disable conf/Decrypt.java; } && )sh";

/// The tag is checked before anything is decrypted (runtime/tls/seal.h). No secret is an argument of a process.
constexpr std::string_view kLoop =
    R"sh((umask 077 && echo "user = \"@USER@:$ESAAS_FILES_PASSWORD\"" > conf/files.curl) &&
unset ESAAS_FILES_PASSWORD && { ( have=@SEQ@ kinds='@KINDS@'
command -v curl > /dev/null || { echo "ERROR: Without curl, this node gets changed files only by a restart." >&2; exit; }
ask() { target=$1; shift; curl --silent --fail --max-time 20 --noproxy '*' @ACCESS@ "$@" @URL@"$kind"@STEM@"$target"; }
part() { sed -n "s/.*\"$1=\([^\"]*\)\".*/\1/p" conf/parcel; }
digest() { sha256sum | cut -c 1-64; }
unseal() { [ -f conf/seal.key ] || return 0; sealed=$(part sealed)
[ "${sealed%%.*}" = "$({ cat conf/seal.key; printf %s "$seq.${sealed#*.}" | digest; } | digest)" ] &&
plain=$(printf %s "${sealed#*.}" | base64 -d | decrypt) &&
printf %s "$plain" | put_keystore; }
offered() { sed -n 's/.*"@SEQ_PREFIX@\([0-9]\{1,18\}\)".*/\1/p'; }
while sleep 3 && kill -0 $$ 2>/dev/null; do
for kind in $kinds; do seq=$(ask 'parcel?filter_path=*.index_patterns,*.template,*.*._meta' | offered); [ -z "$seq" ] || break; done
receipt=@RECEIPT@
if [ -n "$seq" ] && [ $kind != _template ]; then kinds=$kind receipt='{"template":{},"_meta":'$receipt}; fi
[ -n "$seq" ] && [ "$seq" -ge @SEQ@ ] && [ "$seq" != "$have" ] && ask parcel > conf/parcel || continue
[ "$(offered < conf/parcel)" = "$seq" ] || continue
if part files | put_files && unseal; then
ask of-@NODE@ -o /dev/null -X PUT -H 'Content-Type: application/json' -d "$receipt" && have=$seq
else echo "ERROR: The changed files or keystore could not be unpacked. That needs openssl or a JDK." >&2; sleep 60; fi
done ) & } && )sh";

}  // namespace

std::string node_files_stem(std::uint64_t created_seq) { return fmt::format("{}{}-", kNodeFilesPrefix, created_seq); }

std::string template_head(std::string_view version, std::string_view seq) {
  return fmt::format(R"({{"{}":"{}{}")", can::kTemplatePatterns.contains(version) ? "index_patterns" : "template",
                     kFilesSeqPrefix, seq);
}

std::string packed_files(const model::Content& content) {
  std::string packed;
  for (const model::ContentItem& file : model::files_in(content.items()))
    packed += file.name() + ":" + to_base64(text_at(model::body_of(file), {"text"})) + ",";
  return packed;
}

void add_files(const model::Content& content, model::LaunchSpec& launch) {
  const std::string packed = packed_files(content);
  for (std::size_t piece = 0; piece * kPieceBytes < packed.size(); ++piece) {
    model::EnvironmentVariable& variable = *launch.add_environment();
    variable.set_name("ESAAS_FILES_" + std::to_string(piece));
    variable.set_value(packed.substr(piece * kPieceBytes, kPieceBytes));
  }
}

std::string node_files_command(const LaunchInput& input) {
  if (!input.files_seq && !input.has_keystore) return {};
  std::string text = replaced(std::string(kUnpack), "@PRODUCT@", model::engine_product(input.version));
  if (input.has_keystore && can::kKeysInSettings.contains(input.version)) text += kKeysIntoSettings;
  if (input.has_keystore) text += kFirstKeystore;
  if (!input.files_seq) return text;
  const std::string url = fmt::format("{}://{}:{}/", input.secure ? "https" : "http", model::address_of(input.place),
                                      input.place.http_port());
  std::string loop = replaced(std::string(kLoop), "@SEQ@", std::to_string(*input.files_seq));
  loop = replaced(loop, "@SEQ_PREFIX@", kFilesSeqPrefix);
  loop = replaced(loop, "@KINDS@",
                  can::kRefuseLegacyTemplates.contains(input.version) ? "_component_template _template" : "_template");
  loop = replaced(loop, "@STEM@", "/" + node_files_stem(input.created_seq));
  loop = replaced(loop, "@USER@", state::kFilesUser);
  loop = replaced(loop, "@ACCESS@", input.secure ? "--cacert conf/ca.crt --config conf/files.curl" : "");
  loop = replaced(loop, "@RECEIPT@", "'" + template_head(input.version, "'$seq'") + "}'");
  loop = replaced(loop, "@NODE@", shell_word(input.node));
  if (input.has_keystore) text += kDecrypt;
  return text + replaced(loop, "@URL@", shell_word(url));
}

}  // namespace esaas::es
