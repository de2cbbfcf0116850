package io.effectivelyonce.endtoend.support;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The jars of a plugin in a separate folder, with an older version number than in the bundle. */
public final class OlderPlugin {
    /** As text, this version sorts after 0.10.0, so a worker passes only if it compares the numbers. */
    public static final String VERSION = "0.9.0";

    private OlderPlugin() {}

    static Path in(Path parent, Path bundle, String plugin) throws IOException {
        Path folder = Files.createDirectories(parent.resolve("effectivelyonce-" + plugin + "-" + VERSION));
        String jars = "effectivelyonce-" + plugin + "-";
        try (ZipInputStream archive = new ZipInputStream(Files.newInputStream(bundle))) {
            for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                if (entry.getName().startsWith(jars) && entry.getName().endsWith(".jar")) {
                    String name = entry.getName().substring(entry.getName().lastIndexOf('/') + 1);
                    try (OutputStream jar = Files.newOutputStream(folder.resolve(name))) {
                        if (name.startsWith(plugin)) {
                            rename(archive, jar);
                        } else {
                            archive.transferTo(jar);
                        }
                    }
                }
            }
        }
        return folder;
    }

    private static void rename(InputStream from, OutputStream to) throws IOException {
        // not closed here, because the caller closes the stream below it
        JarInputStream original = new JarInputStream(from);
        Manifest manifest = original.getManifest();
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, VERSION);
        try (JarOutputStream renamed = new JarOutputStream(to, manifest)) {
            for (JarEntry entry = original.getNextJarEntry(); entry != null; entry = original.getNextJarEntry()) {
                renamed.putNextEntry(new JarEntry(entry.getName()));
                original.transferTo(renamed);
                renamed.closeEntry();
            }
        }
    }
}
