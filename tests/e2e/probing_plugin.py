"""A plugin for Elasticsearch 2 with all rights in Java. As its node starts, it tries what the setting `probe.attempts` lists."""

import subprocess
import tarfile
import tempfile
import zipfile
from pathlib import Path

from installation import elasticsearch_archive, java_home, skip
from plugin_archives import DESCRIPTOR

SOURCE = """package probe;
import java.net.*; import java.nio.file.*; import java.security.*;
public class Probe extends org.elasticsearch.plugins.Plugin {
  public String name() { return "probe"; }
  public String description() { return "Tries what it is told to"; }
  public Probe(org.elasticsearch.common.settings.Settings settings) {
    for (String attempt : settings.getAsArray("probe.attempts")) {
      boolean worked = AccessController.doPrivileged((PrivilegedAction<Boolean>) () -> {
        try { return works(attempt.split(":", 2)[0], attempt.split(":", 2)[1]); } catch (java.io.IOException refused) { return false; }
      });
      System.out.println("PROBE " + attempt + (worked ? " worked" : " failed"));
    }
  }
  static boolean starts(int count, Runnable work) {
    var threads = new java.util.ArrayList<Thread>();
    try {
      while (threads.size() < count) {
        threads.add(new Thread(null, work, "probe", 1));
        threads.get(threads.size() - 1).start();
      }
      return true;
    } catch (OutOfMemoryError refused) {
      for (Thread thread : threads) try { thread.interrupt(); thread.join(); } catch (InterruptedException never) {}
      return false;
    }
  }
  static boolean hoards(int mib) throws java.io.IOException {
    try {
      var field = sun.misc.Unsafe.class.getDeclaredField("theUnsafe");
      field.setAccessible(true);
      var unsafe = (sun.misc.Unsafe) field.get(null);
      unsafe.setMemory(unsafe.allocateMemory(mib << 20), mib << 20, (byte) 1);
      return true;
    } catch (ReflectiveOperationException missing) { throw new java.io.IOException(missing); }
  }
  static boolean writes(String file, int mib) throws java.io.IOException {
    byte[] lines = "y\\n".repeat(1 << 19).getBytes();
    try (var out = new java.io.FileOutputStream(file, file.equals("stderr"))) { for (int i = 0; i < mib; ++i) out.write(lines); }
    return true;
  }
  static boolean works(String verb, String target) throws java.io.IOException {
    switch (verb) {
      case "read": return Files.readAllBytes(Paths.get(target)).length > 0;
      case "write": Files.write(Paths.get(target), "!".getBytes(), StandardOpenOption.APPEND); return true;
      case "fill": return writes("data/filler", Integer.parseInt(target));
      case "babble": return writes("stderr", Integer.parseInt(target));
      case "room": return new java.io.File(".").getUsableSpace() >> 20 > Integer.parseInt(target);
      case "hoard": return hoards(Integer.parseInt(target));
      case "signal": return ProcessHandle.of(Long.parseLong(target)).map(ProcessHandle::destroy).orElse(false);
      case "connect": new Socket(target.split(":")[0], Integer.parseInt(target.split(":")[1])).close(); return true;
      case "ask": return ((HttpURLConnection) new URL(target).openConnection()).getResponseCode() != 401;
      case "spin": return starts(Integer.parseInt(target), () -> { while (true) {} });
      case "threads": return starts(Integer.parseInt(target), () -> java.util.concurrent.locks.LockSupport.park());
      default: throw new IllegalArgumentException(verb);
    }
  }
}
"""


def probing_plugin(version, folder):
    compiler = Path(java_home(version), "bin/javac")
    if not compiler.exists():
        skip("there is no javac: run .ci/setup")
    archive = Path(folder, "probe.zip")
    with tempfile.TemporaryDirectory() as work:
        with tarfile.open(elasticsearch_archive(version)) as tar:
            tar.extractall(work, [one for one in tar.getmembers() if "/lib/" in one.name and one.name.endswith(".jar")])
        Path(work, "Probe.java").write_text(SOURCE)
        libraries = ":".join(map(str, Path(work).glob("*/lib/*.jar")))
        subprocess.run([compiler, "-nowarn", "-proc:none", "-cp", libraries, "-d", work, "Probe.java"], cwd=work, check=True, capture_output=True)
        jar = Path(work, "probe.jar")
        with zipfile.ZipFile(jar, "w") as classes:
            classes.write(Path(work, "probe/Probe.class"), "probe/Probe.class")
        with zipfile.ZipFile(archive, "w") as plugin:
            plugin.write(jar, "probe.jar")
            plugin.writestr("plugin-descriptor.properties", DESCRIPTOR.format(product="elasticsearch", version=version) + "jvm=true\n")
            plugin.writestr("plugin-security.policy", "grant { permission java.security.AllPermission; };\n")
    return archive
