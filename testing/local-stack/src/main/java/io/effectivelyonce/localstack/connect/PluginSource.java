package io.effectivelyonce.localstack.connect;

import io.effectivelyonce.localstack.server.BuildLayout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The source of a plugin, from which it is installed into a worker's {@code plugin.path}. */
sealed interface PluginSource {
    /** Installs the plugin into the folder, which must not contain a plugin of that name yet. */
    void installInto(Path pluginPath, BuildLayout layout) throws IOException;

    /** The jars of a part of local-stack. */
    record OfPart(String part) implements PluginSource {
        @Override
        public void installInto(Path pluginPath, BuildLayout layout) throws IOException {
            copy(layout.lib(part), pluginPath.resolve(part));
        }
    }

    /** A folder with jars that extend a part, and so must share its folder. */
    record OfExtension(String part, Path folder) implements PluginSource {
        @Override
        public void installInto(Path pluginPath, BuildLayout layout) throws IOException {
            copy(folder, pluginPath.resolve(part).resolve("extension"));
        }
    }

    /** A folder with a plugin's jars. */
    record OfFolder(Path folder) implements PluginSource {
        @Override
        public void installInto(Path pluginPath, BuildLayout layout) throws IOException {
            copy(folder, pluginPath.resolve(folder.getFileName()));
        }
    }

    /** A published zip file with one folder per plugin. */
    record OfArchive(Path zip) implements PluginSource {
        @Override
        public void installInto(Path pluginPath, BuildLayout layout) throws IOException {
            if (!Files.isRegularFile(zip)) {
                throw new IOException("The plugin archive " + zip + " doesn't exist: build its module first");
            }
            try (ZipInputStream in = new ZipInputStream(Files.newInputStream(zip))) {
                for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                    if (!entry.isDirectory()) {
                        unpack(in, entry, pluginPath);
                    }
                }
            }
        }

        private void unpack(InputStream in, ZipEntry entry, Path pluginPath) throws IOException {
            Path target = pluginPath.resolve(entry.getName()).normalize();
            if (!target.startsWith(pluginPath)) {
                throw new IOException(zip + " has an entry outside of its folder: " + entry.getName());
            }
            Files.createDirectories(target.getParent());
            Files.copy(in, target);
        }
    }

    private static void copy(Path folder, Path name) throws IOException {
        Files.createDirectories(name);
        try (Stream<Path> jars = Files.list(folder)) {
            for (Path jar : jars.filter(Files::isRegularFile).toList()) {
                Files.copy(jar, name.resolve(jar.getFileName()));
            }
        }
    }
}
