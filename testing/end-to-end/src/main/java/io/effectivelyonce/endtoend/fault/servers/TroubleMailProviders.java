package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.environment.MailProvider;
import io.effectivelyonce.endtoend.environment.MailTrouble;
import io.effectivelyonce.endtoend.fault.Outage;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;
import java.util.List;

/** Both mail providers have a problem, the one with idempotency keys and the one without. */
public record TroubleMailProviders(MailTrouble trouble, Duration length) implements Outage {
    @Override
    public String kind() {
        return trouble.title();
    }

    @Override
    public boolean begin(ShopRun run) {
        List<MailProvider> providers = providers(run);
        providers.forEach(provider -> provider.begin(trouble));
        return providers.stream().allMatch(provider -> provider.awaitTrouble(PATIENCE));
    }

    @Override
    public void end(ShopRun run) {
        providers(run).forEach(MailProvider::endTrouble);
    }

    private static List<MailProvider> providers(ShopRun run) {
        return List.of(run.environment().pipeline().mail(), run.environment().mailWithoutKeys());
    }
}
