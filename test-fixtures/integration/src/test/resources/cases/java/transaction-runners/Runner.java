package shop;

import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

@Component
class Runner implements Transactions {
    interface Work {
        void perform();
    }

    @Autowired TransactionTemplate template;
    @Autowired Executor pool;

    @Override @Transactional public void write(Runnable block) {
        block.run();
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW) public <T> T get(Supplier<T> block) {
        return block.get();
    }

    @Transactional public <T> void with(T value, Consumer<T> block) {
        block.accept(value);
    }

    @Transactional public void perform(Work work) {
        work.perform();
    }

    @Transactional(rollbackFor = Exception.class) public <T> T call(Callable<T> block) throws Exception {
        return block.call();
    }

    public void inTemplate(Runnable block) {
        template.executeWithoutResult(status -> block.run());
    }

    public <T> T fromTemplate(Supplier<T> block) {
        return template.execute(status -> block.get());
    }

    @Transactional public <T> T commitsOnChecked(Callable<T> block) throws Exception {
        return block.call();
    }

    @Transactional public void swallows(Runnable block) {
        try {
            block.run();
        } catch (RuntimeException e) {
            System.err.println(e);
        }
    }

    @Transactional public void inBackground(Runnable block) {
        pool.execute(block);
    }

    @Transactional(propagation = Propagation.NOT_SUPPORTED) public void suspended(Runnable block) {
        block.run();
    }

    public void bypassesProxy(Runnable block) {
        write(block);
    }

    public void afterTemplate(Runnable block) {
        template.executeWithoutResult(status -> {});
        block.run();
    }
}
