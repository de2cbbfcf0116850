import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Downloads Maven for mvnw. It is Java, so that neither curl nor unzip is needed. */
final class InstallMaven {
    private static final int TIMEOUT_MS = 60_000;

    /** Takes the wrapper's properties and the folder that Maven is to be in. */
    public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
        Properties wrapper = new Properties();
        try (InputStream file = Files.newInputStream(Path.of(arguments[0]))) {
            wrapper.load(file);
        }
        String url = fromMirror(wrapper.getProperty("distributionUrl"));
        System.err.println("Downloading " + url.substring(url.lastIndexOf('/') + 1) + " ...");
        try {
            install(checked(download(url), wrapper.getProperty("distributionSha256Sum")), Path.of(arguments[1]));
        } catch (IOException e) {
            // a mirror's address may hold a password
            System.err.println(
                    "Maven could not be installed: " + e.toString().replaceAll("//[^/]*@", "//")
                            + "\nName a mirror in MVNW_REPOURL or a proxy in MAVEN_OPTS, or use an installed Maven: mvn verify");
            System.exit(1);
        }
    }

    private static String fromMirror(String url) {
        String mirror = System.getenv("MVNW_REPOURL");
        return mirror == null ? url : mirror.replaceFirst("/$", "") + url.substring(url.indexOf("/org/apache/"));
    }

    private static byte[] download(String url) throws IOException {
        URLConnection connection = URI.create(url).toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        try (InputStream body = connection.getInputStream()) {
            return body.readAllBytes();
        }
    }

    private static byte[] checked(byte[] zip, String expected) throws IOException, NoSuchAlgorithmException {
        String found =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(zip));
        if (!found.equals(expected)) {
            throw new IOException("the download has the checksum " + found + " instead of " + expected);
        }
        return zip;
    }

    /** The folder gets its name only when it is complete, so an interrupted or a concurrent run does no harm. */
    private static void install(byte[] zip, Path folder) throws IOException {
        Files.createDirectories(folder.getParent());
        Path draft = Files.createTempDirectory(folder.getParent(), "download-");
        try (ZipInputStream entries = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                if (!entry.isDirectory()) {
                    Path file = draft.resolve(
                            entry.getName().substring(entry.getName().indexOf('/') + 1));
                    Files.createDirectories(file.getParent());
                    Files.copy(entries, file);
                }
            }
        }
        draft.resolve("bin/mvn").toFile().setExecutable(true);
        if (!draft.toFile().renameTo(folder.toFile()) && !Files.isDirectory(folder)) {
            throw new IOException(draft + " could not be renamed to " + folder);
        }
    }
}
