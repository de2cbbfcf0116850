package io.effectivelyonce.endtoend.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class WorkloadGeneratorTest {
    private static List<ShopAction> actions(long seed, int number) {
        return Stream.generate(WorkloadGenerator.withSeasons(new Random(seed))::next)
                .limit(number)
                .toList();
    }

    @Property(tries = 50, seed = "22")
    void theSeedDeterminesTheActions(@ForAll long seed) {
        assertThat(actions(seed, 200)).isEqualTo(actions(seed, 200));
    }

    @Example
    void anotherSeedChangesTheActions() {
        assertThat(actions(7, 200)).isNotEqualTo(actions(8, 200));
    }

    @Property(tries = 50, seed = "22")
    void everyOrderIsPaidOnceWithOneToFiveLines(@ForAll long seed) {
        List<Order> paid = actions(seed, 300).stream()
                .filter(ShopAction.Pay.class::isInstance)
                .map(action -> ((ShopAction.Pay) action).order())
                .toList();
        assertThat(paid).isNotEmpty().doesNotHaveDuplicates();
        assertThat(paid).allSatisfy(order -> {
            assertThat(order.lines()).hasSizeBetween(1, 5);
            assertThat(order.lines()).extracting(OrderLine::sku).doesNotHaveDuplicates();
        });
    }

    @Property(tries = 50, seed = "22")
    void numbersEventsOfEachAggregateExceptTyingWithdrawals(@ForAll long seed) {
        Map<String, Long> newest = new HashMap<>();
        for (ShopAction action : actions(seed, 300)) {
            long number = newest.merge(action.aggregateId(), 1L, Long::sum);
            boolean ties = action instanceof ShopAction.Withdraw && number % 4 == 2;
            assertThat(action.version()).isEqualTo(ties ? number - 1 : number);
        }
    }

    @Example
    void ordersCancellationsChangesAndWithdrawalsComeSteadily() {
        List<ShopAction> actions = actions(7, 1_100);
        // the first actions add the products
        for (int hundred = 100; hundred < actions.size(); hundred += 200) {
            assertThat(kinds(actions.subList(hundred, hundred + 200)))
                    .containsExactlyInAnyOrder("Pay", "Cancel", "Change", "Withdraw");
        }
    }

    @Example
    void withoutSeasonsNoProductIsWithdrawn() {
        List<ShopAction> actions = Stream.generate(
                        WorkloadGenerator.withoutSeasons(new Random(Long.getLong("seed", 22)))::next)
                .limit(1_000)
                .toList();
        assertThat(kinds(actions)).containsExactlyInAnyOrder("Pay", "Cancel", "Change");
        assertThat(actions).noneMatch(action -> WorkloadGenerator.isSeasonal(action.aggregateId()));
    }

    private static Set<String> kinds(List<ShopAction> actions) {
        return actions.stream().map(action -> action.getClass().getSimpleName()).collect(Collectors.toSet());
    }
}
