#!/bin/bash
# first_hour.sh VERSION PORT: on a bare Debian with /esaas.deb: installs it, starts what its unit starts, creates a cluster, and
# installs and removes the package again. There is no systemd: its part is played by hand.
set -euo pipefail
version=$1 port=$2

apt-get -q update >/dev/null
# Unlike a name, a pattern may match nothing, as on Debian 13.
apt-get -q install -y --no-install-recommends /esaas.deb '?exact-name(openjdk-17-jre-headless)' >/apt.log 2>&1 || { tail /apt.log; exit 1; }
echo "installed: $(esaas version), with $(dpkg -L esaas | wc -l) files"

# shellcheck disable=SC1091
(. /usr/share/bash-completion/completions/esaas && complete -p esaas >/dev/null)
grep -q 'esaas cluster create' /usr/share/man/man1/esaas.1* || zgrep -q 'esaas cluster create' /usr/share/man/man1/esaas.1.gz
for file in esaas.rules.yml prometheus.yml alertmanager.yml grafana-dashboard.json; do test -s "/usr/share/esaas/monitoring/$file"; done

config=/etc/esaas/esaas.toml
sed -i "s/127.0.0.1:9080/127.0.0.1:$port/" "$config"
printf '\n[mesos.embedded_mesos]\nport = 0\nagents = 2\nfirst_agent_address = "127.0.9.241"\n' >>"$config"
install -d -o esaas -g esaas /var/lib/esaas/archives
install -o esaas -g esaas -m 644 "/elasticsearch-$version.tar.gz" /var/lib/esaas/archives/

start() {
  su -s /bin/sh esaas -c "echo \$\$ >/tmp/esaas.pid; exec $(sed -n 's/^ExecStart=//p' /usr/lib/systemd/system/esaas.service)" >>/esaas.log 2>&1 &
  for _ in $(seq 100); do
    esaas tenant list >/dev/null 2>&1 && return
    sleep 0.2
  done
  tail -n 20 /esaas.log
  exit 1
}
export ESAAS_SERVER=http://127.0.0.1:$port ESAAS_TOKEN_FILE=/var/lib/esaas/admin-token
start
esaas tenant create shop >/dev/null
esaas cluster create search --tenant shop --version "$version" --nodes 1 --cpus-milli 500 --mem-mib 512 --disk-mib 1024 \
  --wait --timeout 180 | tail -n 1

echo '# mine' >>"$config"
apt-get -q install -y --reinstall /esaas.deb >/apt.log 2>&1 || { tail /apt.log; exit 1; }
grep -q '# mine' "$config"
kill "$(cat /tmp/esaas.pid)"
while kill -0 "$(cat /tmp/esaas.pid)" 2>/dev/null; do sleep 0.1; done
start
esaas cluster show search >/dev/null
echo "installed anew: configuration and cluster are there"

apt-get -q install -y --no-install-recommends /esaas-agent.deb >/apt.log 2>&1 || { tail /apt.log; exit 1; }
dpkg-reconfigure esaas-agent
test "$(grep -c '^esaas:1000000000:' /etc/subgid)" = 1
test -s /usr/lib/sysctl.d/60-esaas-agent.conf -a -s /usr/lib/systemd/system/mesos-slave.service.d/esaas.conf -a -s /etc/default/esaas-agent
FIREWALL_OPTIONS='--address 127.0.9.241 --print' sh -c "$(sed -n 's/^ExecStart=//p' /usr/lib/systemd/system/esaas-firewall.service)" >/rules
grep -q 'table inet esaas' /rules
echo "the agent's package stands beside it, and its firewall gets its rules"

apt-get -q purge -y esaas esaas-agent >/apt.log 2>&1 || { tail /apt.log; exit 1; }
test -d /var/lib/esaas/log
echo "removed: the data stays"
