# Nodes and proxies from images, each test with a Docker daemon of its own.
esaas_story(containers e2e containers embedded)
esaas_story(real_mesos_docker_containerizer matrix containers docker)
esaas_story(real_mesos_own_containerizer matrix containers mesos)
esaas_story(container_tasks e2e container_tasks)
