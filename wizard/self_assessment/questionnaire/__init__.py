"""The workbook that a partner mails to a customer, and that opens as a project when it comes back.

``form.py`` has its questions, ``returned.py`` reads the file, ``answers.py`` applies the answers as the self-assessment
does, and ``open_answers.py`` lists what the partner should still ask.
"""
