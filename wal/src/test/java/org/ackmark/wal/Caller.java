package org.ackmark.wal;

import io.netty.channel.DefaultEventLoop;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** The ways in which Java programs call. */
public enum Caller {
  /** Threads of the system. */
  PLATFORM,
  /** More virtual threads than there are carriers. */
  VIRTUAL,
  /** Tasks in the queue of one worker of the common pool, which it runs whenever it joins. */
  FORK_JOIN,
  /** The test's thread and workers of the common pool. */
  PARALLEL_STREAM,
  /** One event loop of Netty. */
  EVENT_LOOP,
  /** Threads of the system that are interrupted again and again. */
  INTERRUPTED_PLATFORM,
  /** Virtual threads that are interrupted again and again. */
  INTERRUPTED_VIRTUAL;

  private static final int THREADS = 8;
  private static final int STUCK_SECONDS = 100;

  /** One of many pieces of work. */
  @FunctionalInterface
  public interface Task {
    /** Does the piece with this number. */
    void run(int number) throws Throwable;
  }

  /** The callers that run a single task on another kind of thread than tests have. */
  public static Stream<Caller> ofOtherThreads() {
    return Stream.of(VIRTUAL, FORK_JOIN, EVENT_LOOP);
  }

  /** Runs the tasks, and fails if one throws, is stuck, or is run in the middle of another. */
  public void run(int count, Task task) throws InterruptedException {
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    CountDownLatch done = new CountDownLatch(count);
    ThreadLocal<Boolean> busy = ThreadLocal.withInitial(() -> false);
    start(
        count,
        done,
        number -> {
          if (busy.get()) {
            failures.add(new AssertionError("a task was run inside another one's call"));
          }
          busy.set(true);
          try {
            task.run(number);
          } catch (Throwable e) {
            failures.add(e);
          }
          busy.set(false);
          done.countDown();
        });
    boolean ended = done.await(STUCK_SECONDS, TimeUnit.SECONDS);
    switch (failures.peek()) {
      case null -> {}
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      case Throwable e -> throw new AssertionError(e);
    }
    if (!ended) {
      throw new AssertionError("stuck: tasks=" + done.getCount());
    }
  }

  private void start(int count, CountDownLatch done, IntConsumer task) {
    IntStream numbers = IntStream.range(0, count);
    switch (this) {
      case PLATFORM -> startThreads(Thread.ofPlatform().daemon(), count, task);
      case VIRTUAL -> startThreads(Thread.ofVirtual(), count, task);
      case FORK_JOIN -> async(() -> numbers.forEach(number -> async(() -> task.accept(number))));
      case PARALLEL_STREAM -> numbers.parallel().forEach(task);
      case EVENT_LOOP -> {
        DefaultEventLoop loop = new DefaultEventLoop();
        numbers.forEach(number -> loop.execute(() -> task.accept(number)));
        var _ = loop.shutdownGracefully(0, STUCK_SECONDS, TimeUnit.SECONDS);
      }
      case INTERRUPTED_PLATFORM ->
          interrupt(startThreads(Thread.ofPlatform().daemon(), count, task), done);
      case INTERRUPTED_VIRTUAL -> interrupt(startThreads(Thread.ofVirtual(), count, task), done);
    }
  }

  private static void async(Runnable task) {
    var _ = CompletableFuture.runAsync(task);
  }

  private static List<Thread> startThreads(Thread.Builder builder, int count, IntConsumer task) {
    AtomicInteger next = new AtomicInteger();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < Math.min(count, THREADS); i++) {
      threads.add(
          builder.start(() -> {
            for (int number; (number = next.getAndIncrement()) < count; ) {
              task.accept(number);
            }
          }));
    }
    return threads;
  }

  private static void interrupt(List<Thread> threads, CountDownLatch done) {
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          for (int i = 0; done.getCount() > 0; i++) {
            threads.get(i % threads.size()).interrupt();
            LockSupport.parkNanos(50_000);
          }
        });
  }

  /** Runs each test of a class as a task of the caller that {@code caller} names by then. */
  public static InvocationInterceptor runningTests(Supplier<Caller> caller) {
    return new InvocationInterceptor() {
      @Override
      public void interceptTestMethod(
          Invocation<Void> test,
          ReflectiveInvocationContext<Method> method,
          ExtensionContext context)
          throws InterruptedException {
        caller.get().run(1, _ -> test.proceed());
      }
    };
  }
}
