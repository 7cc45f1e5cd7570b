// provider.mjs PACKAGES FOLDER PORT REDIRECT_URI: an OpenID provider with TLS on loopback. FOLDER has its certificate, the client's
// secret, and accounts.json, which is read at each sign-in. Any password is accepted.
import { readFileSync } from "node:fs";
import { createServer } from "node:https";

const [packages, folder, port, redirect] = process.argv.slice(2);
const { default: Provider } = await import(`${packages}/node_modules/oidc-provider/lib/index.js`);
const read = (name) => readFileSync(`${folder}/${name}`, "utf8");

const provider = new Provider(`https://127.0.0.1:${port}`, {
  clients: [{ client_id: "esaas", client_secret: read("client.secret").trim(), redirect_uris: [redirect] }],
  claims: { profile: ["name", "preferred_username"], groups: ["groups"] },
  pkce: { required: () => true },
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, ...JSON.parse(read("accounts.json"))[sub] }) }),
});
// Its sign-in page would load a font from another host.
provider.use((context, next) => {
  context.set("Content-Security-Policy", "default-src 'self' 'unsafe-inline'");
  return next();
});
createServer({ key: read("provider.key"), cert: read("provider.pem") }, provider.callback()).listen(Number(port), "127.0.0.1", () =>
  console.log("listening"),
);
