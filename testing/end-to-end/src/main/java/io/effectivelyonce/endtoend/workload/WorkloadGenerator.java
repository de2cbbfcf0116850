package io.effectivelyonce.endtoend.workload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Generates an endless sequence of actions in the shop, which is determined by the seed. Orders of one to five lines
 * are paid, some of them are cancelled later, and prices of products change. Seasonal products are never ordered, but
 * are added and removed again and again.
 */
public final class WorkloadGenerator {
    private static final int PRODUCTS = 50;
    private static final String SEASONAL = "seasonal-";
    private static final int SEASONALS = 10;
    private static final int MAX_LINES = 5;
    private static final int MAX_PIECES = 4;
    /** The number of actions of each kind in a hundred. The others are about seasonal products. */
    private static final int PAID = 60;

    private static final int CANCELLED = 10;
    private static final int PRICE_CHANGES = 20;

    private final Random random;
    private final int kinds;
    private final Map<String, Product> products = new LinkedHashMap<>();
    private final Map<String, Long> seasons = new LinkedHashMap<>();
    private final List<Order> cancellable = new ArrayList<>();
    private int orders;

    private WorkloadGenerator(Random random, int kinds) {
        this.random = random;
        this.kinds = kinds;
    }

    /** Creates a workload without seasonal products. */
    public static WorkloadGenerator withoutSeasons(Random random) {
        return new WorkloadGenerator(random, PAID + CANCELLED + PRICE_CHANGES);
    }

    /** Creates a workload with seasonal products. */
    public static WorkloadGenerator withSeasons(Random random) {
        return new WorkloadGenerator(random, 100);
    }

    /** Whether this is a seasonal product. */
    public static boolean isSeasonal(String sku) {
        return sku.startsWith(SEASONAL);
    }

    /** The next action. */
    ShopAction next() {
        int chance = random.nextInt(kinds);
        if (products.size() < PRODUCTS) {
            return list(sku(products.size() + 1));
        } else if (chance < PAID) {
            return pay();
        } else if (chance < PAID + CANCELLED && !cancellable.isEmpty()) {
            return new ShopAction.Cancel(cancellable.remove(random.nextInt(cancellable.size())));
        } else if (chance < PAID + CANCELLED + PRICE_CHANGES) {
            return changePrice();
        }
        return changeSeason(SEASONAL + random.nextInt(SEASONALS));
    }

    /** A new order that is paid. */
    ShopAction pay() {
        List<String> skus = new ArrayList<>(products.keySet());
        Collections.shuffle(skus, random);
        List<OrderLine> lines = skus.subList(0, 1 + random.nextInt(MAX_LINES)).stream()
                .map(sku -> new OrderLine(
                        sku, 1 + random.nextInt(MAX_PIECES), products.get(sku).priceCents()))
                .toList();
        orders++;
        Order order = new Order("order-%06d".formatted(orders), "customer-" + random.nextInt(1000), lines);
        cancellable.add(order);
        return new ShopAction.Pay(order);
    }

    /** A change of a product's price. */
    ShopAction changePrice() {
        Product old = products.get(sku(1 + random.nextInt(PRODUCTS)));
        return change(new Product(old.sku(), old.version() + 1, old.name(), price()));
    }

    private static String sku(int number) {
        return "sku-%03d".formatted(number);
    }

    private ShopAction list(String sku) {
        return change(new Product(sku, 1, "Product " + sku, price()));
    }

    private ShopAction change(Product product) {
        products.put(product.sku(), product);
        return new ShopAction.Change(product);
    }

    /**
     * Adds or removes a seasonal product. Every other removal has the version of the last change, as from a producer
     * that sends the counter of the deleted row.
     */
    private ShopAction changeSeason(String sku) {
        long version = seasons.merge(sku, 1L, Long::sum);
        return version % 2 == 1
                ? new ShopAction.Change(new Product(sku, version, "Season " + version, price()))
                : new ShopAction.Withdraw(sku, version % 4 == 2 ? version - 1 : version);
    }

    private long price() {
        return 100L + random.nextInt(10_000);
    }
}
