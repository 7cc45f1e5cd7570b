"""What `.ci/demo kubernetes` runs: kubernetes_demo.py PROGRAM PORT."""

import contextlib
import os
import signal
import socket
import sys
import threading

from kubernetes_story import KubernetesStory
from on_kubernetes import NAMESPACE, main

LISTENER = "ESAAS_DEMO_LISTENER"


def listen_outside(port):
    """The socket is opened before the lab leaves this machine's network, and inherited."""
    if LISTENER in os.environ:
        return socket.socket(fileno=int(os.environ[LISTENER]))
    try:
        listener = socket.create_server(("127.0.0.1", port))
    except OSError as problem:
        sys.exit(f"error: port {port}: {problem.strerror}; set ESAAS_DEMO_PORT")
    listener.set_inheritable(True)
    os.environ[LISTENER] = str(listener.fileno())
    return listener


def pass_on(source, target):
    with contextlib.suppress(OSError):
        while piece := source.recv(65536):
            target.sendall(piece)
        target.shutdown(socket.SHUT_WR)


class Demo(KubernetesStory):
    def run(self):
        self.create_three()
        print(self.esaas.run("cluster", "nodes", self.name).stdout)
        print(f"""The web console is at http://127.0.0.1:{sys.argv[2]}: sign in as admin with the password in {self.esaas.data}/admin-password.
In another terminal:
    export ESAAS_SERVER=http://127.0.0.1:{sys.argv[2]} ESAAS_TOKEN_FILE={self.esaas.data}/admin-token PATH={self.esaas.binary.parent}:$PATH
    alias kubectl='nsenter --net --target {os.getpid()} {self.lab.programs}/bin/kubectl --kubeconfig {self.lab.kubeconfig} -n {NAMESPACE}'
    kubectl get pods,services,pvc
    kubectl delete pods --selector esaas/cluster={self.name}
    esaas cluster timeline {self.name}
Ctrl-C ends everything.""", flush=True)
        while True:
            client, _ = OUTSIDE.accept()
            server = socket.create_connection(("127.0.0.1", self.esaas.port))
            for ends in ((client, server), (server, client)):
                threading.Thread(target=pass_on, args=ends, daemon=True).start()


OUTSIDE = listen_outside(int(sys.argv[2]))
signal.signal(signal.SIGINT, lambda *_: sys.exit(0))
main(Demo)
