package io.effectivelyonce.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Draws a flame graph from a flight recording. The width of a method shows its processor time, and it is above the method that called it.
 */
public final class FlameGraph {
    private static final int WIDTH = 1200;
    private static final int ROW = 17;
    private static final int LETTER = 7;

    /** Narrower boxes are left out because they can't be read. */
    private static final double LEAST = 3;

    /** The colour of a method, by the first matching prefix of its class. */
    private static final Map<String, String> COLOURS = new TreeMap<>(Map.of(
            "com.fasterxml.jackson", "#9ad0b0",
            "io.effectivelyonce", "#f2a65a",
            "org.apache.kafka.connect.json", "#9ad0b0",
            "org.postgresql", "#8fb8de"));

    private static final String OTHERS = "#d8d4dd";

    private final Box root = new Box();

    private FlameGraph() {}

    /**
     * Reads a recording.
     *
     * @param since earlier samples are left out
     * @param feet the methods, with their classes, at the bottom of the graph; samples without them aren't drawn
     */
    public static FlameGraph of(Path recording, Instant since, Set<String> feet) throws IOException {
        FlameGraph graph = new FlameGraph();
        ExecutionSamples.read(recording, since, methods -> graph.add(methods, feet));
        return graph;
    }

    private void add(List<String> methods, Set<String> feet) {
        Box top = root;
        for (String method : methods) {
            if (top != root || feet.contains(method)) {
                top = top.under(method);
            }
        }
        if (top != root) {
            root.samples++;
        }
    }

    /** Writes the picture as SVG. */
    public void write(Path file) throws IOException {
        double sample = (double) WIDTH / Math.max(1, root.samples);
        int height = (root.height(sample) + 1) * ROW;
        StringBuilder svg = new StringBuilder(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\"".formatted(WIDTH, height));
        svg.append(
                " font-family=\"monospace\" font-size=\"11\">\n<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>\n");
        draw(root, 0, height, sample, svg);
        Files.writeString(file, svg.append("</svg>\n"));
    }

    private void draw(Box below, double left, int bottom, double sample, StringBuilder svg) {
        double x = left;
        for (Map.Entry<String, Box> each : below.above.entrySet()) {
            double width = each.getValue().samples * sample;
            if (width >= LEAST) {
                box(each.getKey(), each.getValue(), x, width, bottom - ROW, svg);
                draw(each.getValue(), x, bottom - ROW, sample, svg);
            }
            x += width;
        }
    }

    private void box(String method, Box box, double x, double width, int y, StringBuilder svg) {
        String text = method.replace("<", "&lt;").replace(">", "&gt;");
        svg.append("<g><title>%s: %.1f %%</title>".formatted(text, 100.0 * box.samples / root.samples));
        svg.append("<rect x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"%d\" fill=\"%s\"/>"
                .formatted(x, y, width - 0.5, ROW - 1, colour(method)));
        String called = method.replaceFirst("^.*\\.([^.]+\\.[^.]+)$", "$1");
        int letters = (int) (width / LETTER);
        if (letters > 3) {
            String shown = called.substring(0, Math.min(letters, called.length()));
            svg.append("<text x=\"%.1f\" y=\"%d\">%s</text>"
                    .formatted(x + 2, y + ROW - 5, shown.replace("<", "&lt;").replace(">", "&gt;")));
        }
        svg.append("</g>\n");
    }

    private static String colour(String method) {
        return COLOURS.entrySet().stream()
                .filter(whose -> method.startsWith(whose.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(OTHERS);
    }

    /** A method with one chain of callers, and the methods that it called. */
    private static final class Box {
        private final Map<String, Box> above = new TreeMap<>();
        private long samples;

        Box under(String method) {
            Box box = above.computeIfAbsent(method, name -> new Box());
            box.samples++;
            return box;
        }

        /** The number of visible levels above this box. */
        int height(double sample) {
            return above.values().stream()
                    .filter(box -> box.samples * sample >= LEAST)
                    .mapToInt(box -> 1 + box.height(sample))
                    .max()
                    .orElse(0);
        }
    }
}
