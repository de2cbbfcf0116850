package io.effectivelyonce.compatibility.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.storage.Converter;

/** Packages the probe. */
public final class ProbePlugin {
    private ProbePlugin() {}

    /** Creates the plugin's folder. */
    public static Path in(Path folder) throws IOException {
        Files.createDirectories(folder);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(folder.resolve("probe.jar")))) {
            for (Class<?> outer : List.of(ProbeConnector.class, ProbeTask.class, ProbeConverter.class)) {
                for (Class<?> type : outer.getNestMembers()) {
                    String name = type.getName().replace('.', '/') + ".class";
                    jar.putNextEntry(new JarEntry(name));
                    try (InputStream content = type.getClassLoader().getResourceAsStream(name)) {
                        content.transferTo(jar);
                    }
                }
            }
            service(jar, SourceConnector.class, ProbeConnector.class);
            service(jar, Converter.class, ProbeConverter.class);
        }
        return folder;
    }

    private static void service(JarOutputStream jar, Class<?> kind, Class<?> plugin) throws IOException {
        jar.putNextEntry(new JarEntry("META-INF/services/" + kind.getName()));
        jar.write(plugin.getName().getBytes(UTF_8));
    }
}
