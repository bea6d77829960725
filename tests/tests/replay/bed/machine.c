/* A deterministic machine for one process. Preloaded, it replaces the four sources of chance:
 *
 * - Threads run one at a time. A thread gives way only when it waits, and the seed chooses the next one.
 * - The clocks are virtual. When all threads wait, they jump to the earliest deadline.
 * - Random bytes come from the seed.
 * - IPv4 sockets are Unix sockets in a namespace of this process, which deliver at once and have no timers.
 *
 * The code under test is the shipped code. Rust's standard library, tokio and parking_lot wait only through the functions below. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <linux/futex.h>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/random.h>
#include <sys/syscall.h>
#include <unistd.h>

/* The C library's own version of a function that this file replaces. */
#define REAL(name) ({ static void *found; (__typeof__(&name))(found ?: (found = dlsym(RTLD_NEXT, #name))); })

#define MAX_THREADS 1024
#define SECOND 1000000000LL
#define NEVER INT64_MAX
/* The date at the start, in seconds since 1970. */
#define FIRST_DATE 2000000000LL
/* Time that each reading of a clock takes, so that a loop which waits for the clock ends. */
#define READING 1000

static void fail(const char *why) {
    fprintf(stderr, "machine: %s\n", why);
    _exit(70);
}

/* Randomness: SplitMix64. */

static uint64_t random_state;

static uint64_t next_random(void) {
    uint64_t mixed = random_state += 0x9e3779b97f4a7c15;
    mixed = (mixed ^ mixed >> 30) * 0xbf58476d1ce4e5b9;
    mixed = (mixed ^ mixed >> 27) * 0x94d049bb133111eb;
    return mixed ^ mixed >> 31;
}

ssize_t getrandom(void *buffer, size_t length, unsigned flags) {
    (void)flags;
    for (size_t at = 0; at < length; at++) ((uint8_t *)buffer)[at] = next_random();
    return length;
}

/* Clocks. */

static int64_t now = 1000 * SECOND;

static int64_t origin(bool is_date) { return is_date ? FIRST_DATE * SECOND : 0; }

static int64_t nanoseconds(const struct timespec *time) {
    return time->tv_sec > 2 * FIRST_DATE ? NEVER / 2 : time->tv_sec * SECOND + time->tv_nsec;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    /* Logs use this clock, so that they do not change the run. */
    if (clock != CLOCK_TAI) now += READING;
    int64_t reading = now + origin(clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE);
    *time = (struct timespec){reading / SECOND, reading % SECOND};
    return 0;
}

/* Threads. */

struct thread {
    bool is_used, is_waiting, has_ended, is_detached;
    /* What it waits for: a futex or another thread, events of an epoll descriptor, and a time. */
    const void *address;
    int epoll;
    int64_t deadline;
    sem_t turn;
    pthread_t id;
    void *(*run)(void *), *value;
};

static struct thread threads[MAX_THREADS], *running = threads, *unjoined;
static int thread_count = 1;
static pthread_key_t exit_key;

static int wake(const void *address, int most) {
    int woken = 0;
    for (struct thread *thread = threads; thread < threads + thread_count && woken < most; thread++) {
        if (thread->is_waiting && thread->address == address) {
            thread->is_waiting = false;
            thread->address = NULL;
            woken++;
        }
    }
    return woken;
}

static void wake_pollers(void) {
    struct pollfd polled[MAX_THREADS];
    for (int at = 0; at < thread_count; at++) {
        polled[at] = (struct pollfd){threads[at].is_waiting ? threads[at].epoll : -1, POLLIN, 0};
    }
    while (poll(polled, thread_count, 0) < 0) {}
    for (int at = 0; at < thread_count; at++) threads[at].is_waiting &= !polled[at].revents;
}

static struct thread *choose(void) {
    /* A poll is a system call, so it is mostly left out while other threads are ready. */
    for (bool polls = next_random() % 4 == 0;; polls = true) {
        struct thread *ready[MAX_THREADS];
        int count = 0;
        int64_t earliest = NEVER;
        if (polls) wake_pollers();
        for (struct thread *thread = threads; thread < threads + thread_count; thread++) {
            if (!thread->is_used || thread->has_ended) continue;
            if (!thread->is_waiting || thread->deadline <= now) ready[count++] = thread;
            else if (thread->deadline < earliest) earliest = thread->deadline;
        }
        if (count > 0) return ready[next_random() % count];
        if (!polls) continue;
        if (earliest == NEVER) fail("all threads wait for ever");
        now = earliest;
    }
}

static void await_turn(struct thread *self) {
    while (sem_wait(&self->turn) < 0) {}
    /* An ending thread returns its stack and its result after its turn. */
    if (unjoined) {
        REAL(pthread_join)(unjoined->id, &unjoined->value);
        unjoined->is_used = !unjoined->is_detached;
        unjoined = NULL;
    }
}

/* Lets other threads run. Returns false if `address` was not woken before the deadline. */
static bool wait_for(const void *address, int epoll, int64_t deadline) {
    struct thread *self = running;
    self->is_waiting = true, self->address = address, self->epoll = epoll, self->deadline = deadline;
    running = choose();
    if (running != self) {
        sem_post(&running->turn);
        await_turn(self);
    }
    self->is_waiting = false;
    return self->address == NULL;
}

/* Runs as the destructor of a thread-local value. It sets the value again once, in order to run after all others. */
static void end_thread(void *round) {
    if (round == running) {
        pthread_setspecific(exit_key, &exit_key);
        return;
    }
    running->has_ended = true;
    wake(running, 1);
    unjoined = running;
    running = choose();
    sem_post(&running->turn);
}

static void *begin_thread(void *self) {
    await_turn(self);
    pthread_setspecific(exit_key, self);
    return running->run(running->value);
}

int pthread_create(pthread_t *id, const pthread_attr_t *attributes, void *(*run)(void *), void *argument) {
    struct thread *thread = threads;
    while (thread->is_used) {
        if (++thread == threads + MAX_THREADS) fail("too many threads");
    }
    if (thread == threads + thread_count) thread_count++;
    *thread = (struct thread){.is_used = true, .run = run, .value = argument};
    sem_init(&thread->turn, 0, 0);
    if (REAL(pthread_create)(&thread->id, attributes, begin_thread, thread)) fail("cannot start a thread");
    /* Not the C library's id, which is reused as soon as the thread has ended. */
    *id = (pthread_t)thread;
    return 0;
}

int pthread_detach(pthread_t id) {
    struct thread *thread = (struct thread *)id;
    thread->is_detached = true;
    thread->is_used = !thread->has_ended;
    return 0;
}

int pthread_join(pthread_t id, void **value) {
    struct thread *thread = (struct thread *)id;
    if (!thread->has_ended) wait_for(thread, -1, NEVER);
    if (value) *value = thread->value;
    thread->is_used = false;
    return 0;
}

int sched_yield(void) {
    wait_for(NULL, -1, now += READING);
    return 0;
}

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time, struct timespec *left) {
    (void)left;
    wait_for(NULL, -1, nanoseconds(time) + (flags & TIMER_ABSTIME ? -origin(clock == CLOCK_REALTIME) : now));
    return 0;
}

int nanosleep(const struct timespec *time, struct timespec *left) { return clock_nanosleep(CLOCK_MONOTONIC, 0, time, left); }

int usleep(useconds_t time) { return nanosleep(&(struct timespec){time / 1000000, time % 1000000 * 1000}, NULL); }

int epoll_wait(int epoll, struct epoll_event *events, int most, int milliseconds) {
    int64_t deadline = milliseconds < 0 ? NEVER : now + milliseconds * (SECOND / 1000);
    for (;;) {
        wait_for(NULL, epoll, deadline);
        int count = REAL(epoll_wait)(epoll, events, most, 0);
        if (count != 0 || now >= deadline) return count;
    }
}

static long futex(uint32_t *address, int operation, uint32_t value, const struct timespec *time) {
    int command = operation & FUTEX_CMD_MASK;
    if (command == FUTEX_WAKE) return wake(address, value);
    if (command != FUTEX_WAIT && command != FUTEX_WAIT_BITSET) fail("unknown futex operation");
    if (*address != value) return errno = EAGAIN, -1;
    int64_t start = command == FUTEX_WAIT ? now : -origin(operation & FUTEX_CLOCK_REALTIME);
    return wait_for(address, -1, time ? start + nanoseconds(time) : NEVER) ? 0 : (errno = ETIMEDOUT, -1);
}

long syscall(long number, ...) {
    long a[6];
    va_list list;
    va_start(list, number);
    for (int at = 0; at < 6; at++) a[at] = va_arg(list, long);
    va_end(list);
    if (number == SYS_futex) return futex((uint32_t *)a[0], a[1], a[2], (struct timespec *)a[3]);
    if (number == SYS_getrandom) return getrandom((void *)a[0], a[1], 0);
    return REAL(syscall)(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}

/* Sockets. */

/* The abstract Unix address that stands for an IPv4 address. */
struct name {
    sa_family_t family;
    char zero, mark;
    pid_t process;
    /* Tells apart sockets that share an address. That of a listener is 0. */
    uint32_t serial;
    struct sockaddr_in address;
};

/* The address at which this thread has last bound a fixed port. It is the source of the thread's connections. */
static __thread struct in_addr host;
static uint32_t last_serial;

static struct name name_of(struct sockaddr_in address) {
    memset(address.sin_zero, 0, sizeof address.sin_zero);
    return (struct name){AF_UNIX, 0, 'P', getpid(), 0, address};
}

static int translate(int result, const struct sockaddr_storage *found, socklen_t size, struct sockaddr *address, socklen_t *length) {
    struct name name;
    memcpy(&name, found, sizeof name);
    if (result < 0 || !address) return result;
    bool is_ours = size == sizeof name && name.family == AF_UNIX && name.zero == 0 && name.mark == 'P';
    if (is_ours) size = sizeof name.address;
    memcpy(address, is_ours ? (void *)&name.address : found, size < *length ? size : *length);
    *length = size;
    return result;
}

/* Calls a function that returns an address, and translates that. */
#define TRANSLATED(function, ...) \
    struct sockaddr_storage found = {0}; \
    socklen_t size = sizeof found; \
    int result = REAL(function)(fd, (struct sockaddr *)&found, &size, ##__VA_ARGS__); \
    return translate(result, &found, size, address, length)

int getsockname(int fd, struct sockaddr *address, socklen_t *length) { TRANSLATED(getsockname); }
int getpeername(int fd, struct sockaddr *address, socklen_t *length) { TRANSLATED(getpeername); }
int accept4(int fd, struct sockaddr *address, socklen_t *length, int flags) { TRANSLATED(accept4, flags); }

int socket(int family, int type, int protocol) {
    if (family == AF_INET6) return errno = EAFNOSUPPORT, -1;
    return family == AF_INET ? REAL(socket)(AF_UNIX, type, 0) : REAL(socket)(family, type, protocol);
}

int bind(int fd, const struct sockaddr *address, socklen_t length) {
    if (address->sa_family != AF_INET) return REAL(bind)(fd, address, length);
    struct name name = name_of(*(const struct sockaddr_in *)address);
    if (name.address.sin_addr.s_addr && name.address.sin_port) host = name.address.sin_addr;
    if (!name.address.sin_addr.s_addr) name.address.sin_addr.s_addr = host.s_addr ?: htonl(INADDR_LOOPBACK);
    if (!name.address.sin_port) name.address.sin_port = htons(32768 + ++last_serial % 28000);
    if (REAL(bind)(fd, (struct sockaddr *)&name, sizeof name) == 0) return 0;
    name.serial = ++last_serial;
    return REAL(bind)(fd, (struct sockaddr *)&name, sizeof name);
}

int connect(int fd, const struct sockaddr *address, socklen_t length) {
    if (address->sa_family != AF_INET) return REAL(connect)(fd, address, length);
    struct name name = name_of(*(const struct sockaddr_in *)address);
    /* This fails if the caller has bound the socket. */
    bind(fd, (struct sockaddr *)&(struct sockaddr_in){.sin_family = AF_INET}, sizeof(struct sockaddr_in));
    return REAL(connect)(fd, (struct sockaddr *)&name, sizeof name);
}

int setsockopt(int fd, int level, int option, const void *value, socklen_t length) {
    /* The sizes of buffers stay, and all other options have no meaning here. */
    bool is_size = level == SOL_SOCKET && (option == SO_SNDBUF || option == SO_RCVBUF);
    return is_size ? REAL(setsockopt)(fd, level, option, value, length) : 0;
}

int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints, struct addrinfo **found) {
    (void)name, (void)service, (void)hints, (void)found;
    return EAI_NONAME;
}

__attribute__((constructor)) static void start(void) {
    /* Threads take turns fastest on one core, and if the next one does not interrupt the one that wakes it. */
    sched_setscheduler(0, SCHED_BATCH, &(struct sched_param){0});
    cpu_set_t core;
    CPU_ZERO(&core);
    CPU_SET(sched_getcpu(), &core);
    sched_setaffinity(0, sizeof core, &core);
    random_state = strtoull(getenv("POSTHOUSE_MACHINE_SEED") ?: "0", NULL, 10) << 32;
    *running = (struct thread){.is_used = true, .is_detached = true};
    sem_init(&running->turn, 0, 0);
    pthread_key_create(&exit_key, end_thread);
}
