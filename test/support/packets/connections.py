"""Opens TCP connections, all at once, and prints as JSON what each answers: null where there is none.

Arguments: ADDRESS PORT COUNT SECONDS.
"""
import json
import socket
import sys
import threading

address, port, count, seconds = sys.argv[1:]
answers = [None] * int(count)


def fetch(index):
    try:
        with socket.create_connection((address, int(port)), float(seconds)) as connection:
            answers[index] = connection.makefile().read()
    except OSError:
        pass


threads = [threading.Thread(target=fetch, args=(index,)) for index in range(int(count))]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
print(json.dumps(answers))
