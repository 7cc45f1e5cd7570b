// Enforces the network policies on one machine of the lab, with the controller of kube-router: policies KUBECONFIG MACHINE SERVICE_RANGE
package main

import (
	"os"
	"sync"

	"github.com/cloudnativelabs/kube-router/v2/pkg/controllers/netpol"
	"github.com/cloudnativelabs/kube-router/v2/pkg/healthcheck"
	"github.com/cloudnativelabs/kube-router/v2/pkg/options"
	"github.com/cloudnativelabs/kube-router/v2/pkg/svcip"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

type watched struct{ pods, namespaces, policies cache.SharedIndexInformer }

func (w watched) Pods() cache.SharedIndexInformer            { return w.pods }
func (w watched) Namespaces() cache.SharedIndexInformer      { return w.namespaces }
func (w watched) NetworkPolicies() cache.SharedIndexInformer { return w.policies }

func main() {
	config := options.NewKubeRouterConfig()
	config.EnableIPv4, config.HostnameOverride, config.ClusterIPCIDRs = true, os.Args[2], os.Args[3:]
	client := must(kubernetes.NewForConfig(must(clientcmd.BuildConfigFromFlags("", os.Args[1]))))
	factory := informers.NewSharedInformerFactory(client, 0)
	core := factory.Core().V1()
	objects := watched{core.Pods().Informer(), core.Namespaces().Informer(), factory.Networking().V1().NetworkPolicies().Informer()}
	factory.Start(nil)
	factory.WaitForCacheSync(nil)

	tables, sets, err := netpol.NewIPTablesHandlers(config)
	must(tables, err)
	ranges := must(svcip.NewValidator(svcip.Config{ClusterIPCIDRs: config.ClusterIPCIDRs, EnableIPv4: true}))
	controller := must(netpol.NewNetworkPolicyController(client, config, objects, &sync.Mutex{}, nil, tables, sets, ranges, nil))
	heartbeats := make(chan *healthcheck.ControllerHeartbeat)
	go controller.Run(heartbeats, nil, &sync.WaitGroup{})
	for range heartbeats {
	}
}
